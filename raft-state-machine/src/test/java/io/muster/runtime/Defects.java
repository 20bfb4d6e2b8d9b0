package io.muster.runtime;

import io.muster.core.GroupEngine;
import io.muster.core.claim.ClaimLogic;
import io.muster.core.consumer.ConsumerGroupLogic;
import io.muster.core.group.GroupLogic;
import io.muster.core.message.Arrival;
import io.muster.core.message.Command;
import io.muster.core.message.ConsumerCommand;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.GroupRecord;
import io.muster.core.state.ClaimRules;
import io.muster.core.streams.StreamsGroupLogic;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The real rules for consumer groups and claims, which overflow the stack where a test says so. */
public final class Defects {
    private Predicate<List<Command>> inDecision = commands -> false;
    private Predicate<GroupRecord> inEncoding = record -> false;
    private boolean present;

    /** Decisions on such a command fail from now on. */
    void failOn(Predicate<Command> command) {
        failOnBatch(commands -> commands.stream().anyMatch(command));
    }

    public void failOnBatch(Predicate<List<Command>> commands) {
        inDecision = commands;
        present = true;
    }

    void failToEncode(Predicate<GroupRecord> record) {
        inEncoding = record;
    }

    void repair() {
        present = false;
    }

    public void encoding(GroupRecord record) {
        if (inEncoding.test(record)) {
            throw new StackOverflowError("made to fail");
        }
    }

    @SuppressWarnings("unchecked")
    public // a class literal has no type arguments
    GroupEngine engine() {
        ClaimLogic claims = new ClaimLogic();
        GroupLogic<ConsumerCommand, ConsumerGroupRecord> consumer =
                withDefects(GroupLogic.class, new ConsumerGroupLogic(claims));
        return new GroupEngine(consumer, new StreamsGroupLogic(claims), withDefects(ClaimRules.class, claims));
    }

    /** Fails after the real step, so that the decision is half made. */
    private <T> T withDefects(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            Object result;
            try {
                result = method.invoke(real, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
            if (present
                    && args != null
                    && List.of(args).stream().map(Defects::commandsIn).anyMatch(inDecision)) {
                throw new StackOverflowError("made to fail");
            }
            return result;
        }));
    }

    private static List<Command> commandsIn(Object argument) {
        if (argument instanceof Map<?, ?> accepted) {
            return accepted.values().stream()
                    .map(arrival -> ((Arrival) arrival).command())
                    .toList();
        }
        return argument instanceof Command command ? List.of(command) : List.of();
    }
}
