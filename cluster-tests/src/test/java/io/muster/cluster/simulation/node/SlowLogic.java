package io.muster.cluster.simulation.node;

import io.muster.cluster.simulation.Interceptor;
import io.muster.core.group.GroupLogic;
import io.muster.core.message.Command;
import io.muster.core.message.GroupRecord;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.GroupDraft;
import java.util.function.BiConsumer;

/** The core's rules, made to take their time. */
public final class SlowLogic {

    private SlowLogic() {}

    /** @param work called at the end of each decision in which the group's type has a part */
    @SuppressWarnings("unchecked")
    public static <C extends Command, R extends GroupRecord> GroupLogic<C, R> of(
            GroupLogic<C, R> logic, Runnable work) {
        return observed(GroupLogic.class, logic, (method, arguments) -> {
            if (method.equals("conclude")) {
                work.run();
            }
        });
    }

    /** The claim's rules have a part in every decision. */
    public static ClaimRules of(ClaimRules claims, ShardSpeed speed) {
        return observed(ClaimRules.class, claims, (method, arguments) -> {
            if (method.equals("conclude")) {
                speed.onDecision(((GroupDraft) arguments[0]).recordCount() > 0);
            } else if (method.equals("onLoaded")) {
                speed.onLoad();
            }
        });
    }

    private static <T> T observed(Class<T> type, T target, BiConsumer<String, Object[]> afterCall) {
        return Interceptor.wrap(type, target, (method, arguments, call) -> {
            try {
                return call.proceed();
            } finally {
                afterCall.accept(method, arguments);
            }
        });
    }
}
