package io.muster.core.streams;

import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.LeaderMemory;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.value.TimerKey;

/** The time that a group which was empty waits for more members before its first target. */
final class InitialDelay {
    private static final TimerKey TIMER = new TimerKey(TimerKey.Kind.INITIAL_DELAY, "");

    private InitialDelay() {}

    /** Starts the delay if one is configured or instances have been waiting, and none runs; called for the first member of a group. */
    static void start(GroupDraft draft) {
        int delay = Math.max(
                draft.config(GroupConfigs.STREAMS_INITIAL_REBALANCE_DELAY),
                WaitingInstances.exist(draft) ? WaitingInstances.REJOIN_MILLIS : 0);
        if (delay > 0 && !isRunning(draft)) {
            remember(draft, draft.clock().nowMillis() + delay);
            draft.arm(TIMER, delay, StreamsGroup.of(draft).groupEpoch());
        }
    }

    static boolean isRunning(GroupDraft draft) {
        return draft.clock().isBefore(draft.memory().streams().delayEndsAtMillis());
    }

    static void stop(GroupDraft draft) {
        if (draft.memory().streams().delayEndsAtMillis() != LeaderMemory.NEVER) {
            remember(draft, LeaderMemory.NEVER);
            draft.cancel(TIMER);
        }
    }

    private static void remember(GroupDraft draft, long endsAtMillis) {
        draft.remember(draft.memory().withStreams(draft.memory().streams().withDelayEndsAtMillis(endsAtMillis)));
    }
}
