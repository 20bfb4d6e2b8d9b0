package io.muster.codec;

import io.muster.codec.proto.Records;
import io.muster.storage.StoreBatch;

/** Turns the records of one family into writes. */
interface RecordWriter {
    /** Receives a record's writes, with keys relative to its group. */
    StoreBatch writes();

    default StoreBatch put(byte[] key, Records.Record.Builder record) {
        return writes().put(key, record.build().toByteArray());
    }

    default Records.Record.Builder record() {
        return Records.Record.newBuilder();
    }
}
