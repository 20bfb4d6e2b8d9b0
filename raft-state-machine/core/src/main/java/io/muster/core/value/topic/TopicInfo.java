package io.muster.core.value.topic;

import java.util.UUID;

/**
 * What is known of one topic on the brokers.
 *
 * @param id Kafka's topic id
 * @param partitions number of partitions, 1 or more
 * @param racks where the partitions have replicas, as far as is known
 */
public record TopicInfo(String name, UUID id, int partitions, PartitionRacks racks) {
    private static final int MAX_NAME_LENGTH = 249;

    /** A topic with unknown racks. */
    public TopicInfo(String name, UUID id, int partitions) {
        this(name, id, partitions, PartitionRacks.UNKNOWN);
    }

    /** Whether Kafka would create a topic of this name. A member may subscribe to any other, but no broker need be asked about it. */
    public static boolean isLegalName(String name) {
        if (name.isEmpty() || name.length() > MAX_NAME_LENGTH || name.equals(".") || name.equals("..")) {
            return false;
        }
        for (int place = 0; place < name.length(); place++) {
            char c = name.charAt(place);
            boolean alphanumeric = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z');
            if (!alphanumeric && c != '.' && c != '_' && c != '-') {
                return false;
            }
        }
        return true;
    }

    /** The id of a topic on brokers that have no topic ids. Groups store these ids, so the derivation must never change. */
    public static UUID derivedId(String name) {
        String text = "muster-topic:" + name;
        byte[] ascii = new byte[text.length()];
        for (int place = 0; place < ascii.length; place++) {
            ascii[place] = (byte) text.charAt(place);
        }
        return UUID.nameUUIDFromBytes(ascii);
    }

    public boolean hasDerivedId() {
        return id.equals(derivedId(name));
    }

    public TopicInfo withRacks(PartitionRacks next) {
        return new TopicInfo(name, id, partitions, next);
    }

    /** This topic, with the racks of {@code before} if its own are unknown and the id is the same. */
    public TopicInfo orRacksOf(TopicInfo before) {
        return racks.isKnown() || !id.equals(before.id) ? this : withRacks(before.racks);
    }
}
