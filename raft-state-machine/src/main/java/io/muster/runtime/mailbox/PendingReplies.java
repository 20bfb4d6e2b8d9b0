package io.muster.runtime.mailbox;

import io.muster.core.message.ClassicCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.state.Decision;
import io.muster.core.value.GroupError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ObjLongConsumer;

/**
 * The replies and effects of one decision, held back until its records are applied or, if it has none, until the leadership is
 * confirmed.
 */
public record PendingReplies(Decision decision, List<PendingCommand> commands) {
    public static final Response OUTCOME_UNKNOWN =
            new Response.Refused(GroupError.NOT_COORDINATOR, "The leadership changed while the request was under way.");

    /** Answers with a retriable error, because the decision's outcome is unknown. */
    public void refuse() {
        open().forEach(command -> command.answer(OUTCOME_UNKNOWN));
    }

    /** The commands that the decision did not defer. They can be decided again if it was not applied. */
    public List<PendingCommand> open() {
        Set<Integer> waiting = new HashSet<>(decision.waiting());
        List<PendingCommand> open = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            if (!waiting.contains(i)) {
                open.add(commands.get(i));
            }
        }
        return open;
    }

    /** Whether the decision has no effects and no reply that anyone reads. */
    public boolean areUnread() {
        return decision.effects().isEmpty() && open().stream().noneMatch(PendingCommand::isAnswerRead);
    }

    /** Visits the member id and the time of arrival of each heartbeat that the decision accepted. */
    public void forEachAcceptedHeartbeat(ObjLongConsumer<String> visitor) {
        for (Decision.Reply reply : decision.replies()) {
            if (reply.response() instanceof Response.Refused refused
                    && refused.error() != GroupError.REBALANCE_IN_PROGRESS) {
                continue;
            }
            PendingCommand pending = commands.get(reply.arrival());
            if (pending.command() instanceof MemberHeartbeat heartbeat) {
                visitor.accept(
                        heartbeat.memberId().isEmpty() ? pending.freshId() : heartbeat.memberId(),
                        pending.arrivedAtMillis());
            } else if (pending.command() instanceof ClassicCommand classic) {
                visitor.accept(classic.memberId(), pending.arrivedAtMillis());
            }
        }
    }

    public String groupId() {
        return decision.after().id();
    }
}
