package io.muster.core.group;

import io.muster.core.message.Arrival;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.state.GroupDraft;
import java.util.SortedMap;
import java.util.TreeMap;

/** The heartbeats, and the requests of classic members, that a decision still has to answer. */
public final class OpenHeartbeats {
    private OpenHeartbeats() {}

    /** Those that are neither answered nor left to wait, by their index. */
    public static SortedMap<Integer, Arrival> of(GroupDraft draft, SortedMap<Integer, Arrival> accepted) {
        TreeMap<Integer, Arrival> open = new TreeMap<>();
        accepted.forEach((index, arrival) -> {
            if ((arrival.command() instanceof MemberHeartbeat || arrival.command() instanceof ClassicCommand)
                    && draft.isOpen(index)) {
                open.put(index, arrival);
            }
        });
        return open;
    }
}
