package io.muster.core.value.classic;

import java.util.List;

/**
 * The progress of a consumer group's migration from or to the brokers' classic protocol (ADR 15).
 *
 * @param sinceMillis when the upgrade or downgrade began, or when the last upgrade ended; milliseconds since 1970
 * @param generation the last generation that the classic group can reach by itself, during an upgrade
 * @param topics the classic members' topics, until the members are stored
 * @param returning the members that go back to the brokers, during a downgrade
 */
public record Migration(Stage stage, long sinceMillis, int generation, List<String> topics, ClassicMembers returning) {
    /** Of a group that has never migrated. */
    public static final Migration NONE = new Migration(Stage.NONE, 0, 0, List.of());

    public Migration {
        topics = List.copyOf(topics);
    }

    /** Of a group that is not being downgraded. */
    public Migration(Stage stage, long sinceMillis, int generation, List<String> topics) {
        this(stage, sinceMillis, generation, topics, ClassicMembers.NONE);
    }

    /** The stored format uses these names. */
    public enum Stage {
        NONE,
        /** The gateways send the classic members' requests to Muster, where they wait. Nothing has changed upstream. */
        INTERCEPTING,
        /** The classic members are Muster's. They are being removed upstream, and the claim is being taken. */
        TAKING_OVER,
        /** Each classic member is asked to rejoin. Once all have asked to, the claim leaves. */
        HANDING_BACK
    }

    public boolean isUpgrading() {
        return stage == Stage.INTERCEPTING || stage == Stage.TAKING_OVER;
    }

    public boolean isUnderWay() {
        return stage != Stage.NONE;
    }

    /**
     * Whether some members may be with the brokers or on their way there, so that the group does not show all subscriptions.
     *
     * @param members how many the group has now
     */
    public boolean hasMembersElsewhere(int members) {
        return stage == Stage.HANDING_BACK ? members < returning.count() : isUnderWay();
    }

    public boolean isAt(Stage other) {
        return stage == other;
    }
}
