package io.muster.raft.election;

import io.muster.raft.peer.MemberView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.ratis.server.protocol.TermIndex;

/** Gives the simulation the product's choice of who may skip the election timeout. */
public final class DrivenSuccession {
    private static final Succession THREE_NODES = new Succession(List.of("0", "1", "2"));

    private DrivenSuccession() {}

    /** A node's {@link MemberView}. */
    public record View(int node, long term, boolean leaderDead, long lastTerm, long lastIndex) {}

    /** @param views of the nodes that answered, including this one's */
    public static boolean isChosen(int node, long term, List<View> views) {
        Map<String, MemberView> byId = new TreeMap<>();
        for (View view : views) {
            TermIndex last = TermIndex.valueOf(view.lastTerm(), view.lastIndex());
            byId.put(String.valueOf(view.node()), new MemberView(view.term(), view.leaderDead(), last, false));
        }
        return THREE_NODES.candidate(term, byId).equals(Optional.of(String.valueOf(node)));
    }
}
