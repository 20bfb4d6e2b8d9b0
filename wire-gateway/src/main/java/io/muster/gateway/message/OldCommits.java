package io.muster.gateway.message;

import java.nio.ByteBuffer;

/** OffsetCommit version 1, which older versions of sarama send and kafka-clients no longer reads. Its response is that of version 2. */
final class OldCommits {
    private OldCommits() {}

    /** Adds the default retention to the body, and drops the partitions' timestamps. Throws a runtime exception if it is malformed. */
    static ByteBuffer asVersion2(ByteBuffer old) {
        ByteBuffer body = ByteBuffer.allocate(old.remaining() + Long.BYTES);
        copyString(old, body); // the group
        body.putInt(old.getInt());
        copyString(old, body); // the member
        body.putLong(-1);
        for (int topics = copyCount(old, body); topics > 0; topics--) {
            copyString(old, body);
            for (int partitions = copyCount(old, body); partitions > 0; partitions--) {
                body.putInt(old.getInt()).putLong(old.getLong());
                old.getLong();
                copyString(old, body); // the metadata
            }
        }
        return body.flip();
    }

    private static int copyCount(ByteBuffer from, ByteBuffer to) {
        int count = from.getInt();
        to.putInt(count);
        return count;
    }

    private static void copyString(ByteBuffer from, ByteBuffer to) {
        int size = Short.BYTES + Math.max(0, from.getShort(from.position()));
        to.put(from.slice(from.position(), size));
        from.position(from.position() + size);
    }
}
