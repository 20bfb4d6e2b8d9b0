package io.muster.gateway;

import io.muster.core.message.Command;
import io.muster.core.message.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** A coordinator that owns every group and answers nothing before the test does. */
public final class HeldGroups extends NoGroups {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final List<HeldCommand> received = new ArrayList<>();

    private record HeldCommand(Command command, CompletableFuture<Response> answer) {}

    @Override
    public boolean owns(String groupId) {
        return true;
    }

    @Override
    public synchronized CompletableFuture<Response> submit(Command command) {
        CompletableFuture<Response> answer = new CompletableFuture<>();
        received.add(new HeldCommand(command, answer));
        return answer;
    }

    /** The commands of this type so far, in the order in which they came. */
    public synchronized <C extends Command> List<C> received(Class<C> type) {
        return received.stream()
                .map(HeldCommand::command)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    public <C extends Command> void await(Class<C> type) {
        await(type, command -> true);
    }

    public <C extends Command> void answer(Class<C> type, Response response) {
        answer(type, command -> true, response);
    }

    /** Waits until a command of this kind is there. */
    public <C extends Command> void await(Class<C> type, Predicate<C> which) {
        Awaitility.await().atMost(LIMIT).until(() -> received(type).stream().anyMatch(which));
    }

    /** Answers the first such command. */
    public <C extends Command> void answer(Class<C> type, Predicate<C> which, Response response) {
        await(type, which);
        HeldCommand first;
        synchronized (this) {
            first = received.stream()
                    .filter(one -> type.isInstance(one.command()) && which.test(type.cast(one.command())))
                    .findFirst()
                    .orElseThrow();
        }
        first.answer().complete(response);
    }
}
