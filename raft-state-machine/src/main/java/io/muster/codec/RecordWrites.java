package io.muster.codec;

import io.muster.codec.proto.Records;
import io.muster.storage.StoreBatch;

/** The writes that the records of all families are made of. Keys are relative to the group. */
final class RecordWrites {
    private RecordWrites() {}

    static Records.Record.Builder newRecord() {
        return Records.Record.newBuilder();
    }

    static StoreBatch put(StoreBatch writes, byte[] key, Records.Record.Builder record) {
        return writes.put(key, record.build().toByteArray());
    }

    static StoreBatch removeMember(StoreBatch writes, String memberId) {
        for (Section section : Section.memberSections()) {
            writes.delete(section.key(memberId));
        }
        return writes;
    }
}
