package io.muster.cli.client;

import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.server.config.MusterConfig.Address;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs one command at the first of the {@code --admin} addresses that serves it. Every method throws {@link AdminFailure} if none does. */
public final class AdminNodes {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final Set<Status.Code> BROKEN_OFF =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.CANCELLED, Status.Code.DEADLINE_EXCEEDED);

    /** Nodes send a message at least every five seconds. */
    private static final long SILENCE_SECONDS = 10;

    private final List<Address> addresses;
    private final AdminConnection.Settings settings;
    private final Map<Address, String> complaints = new LinkedHashMap<>();
    private final Set<Address> unusable = new HashSet<>();
    private Deadline deadline;

    /** Whether a watch has delivered. From then on it waits for nodes that restart. */
    private boolean following;

    AdminNodes(List<Address> addresses, AdminConnection.Settings settings) {
        this.addresses = addresses;
        this.settings = settings;
        this.deadline = after(settings.timeout());
    }

    /** Goes on to the next address only if the last one certainly changed nothing. */
    <T> T change(Function<AdminServiceBlockingStub, T> command) {
        return askEach(command, true).orElseThrow(this::failure);
    }

    /** Tries the addresses again and again while the failure may pass. */
    public <T> T read(Function<AdminServiceBlockingStub, T> command) {
        while (true) {
            Optional<T> answer = askEach(command, false);
            if (answer.isPresent()) {
                return answer.get();
            }
            if (following) {
                unusable.clear();
            }
            if (unusable.containsAll(addresses)
                    || deadline.timeRemaining(TimeUnit.NANOSECONDS) < 2 * PAUSE_NANOS
                    || Thread.currentThread().isInterrupted()) {
                throw failure();
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Hands each update to {@code wanted} until it returns false. A stream that breaks or falls silent is opened again. */
    public <T> void follow(
            Function<AdminServiceBlockingStub, Iterator<T>> open, BiPredicate<AdminServiceBlockingStub, T> wanted) {
        read(stub -> {
            try (Context.CancellableContext call = Context.current().withCancellation()) {
                Iterator<T> updates = openIn(call, () -> open.apply(stub.withDeadline(null)));
                boolean more = true;
                while (more) {
                    T update = next(updates, call);
                    following = true;
                    deadline = after(settings.timeout().plusSeconds(SILENCE_SECONDS));
                    more = wanted.test(stub.withDeadline(deadline), update);
                }
                return true;
            }
        });
    }

    private static <T> T openIn(Context context, Supplier<T> open) {
        Context before = context.attach();
        try {
            return open.get();
        } finally {
            context.detach(before);
        }
    }

    private static <T> T next(Iterator<T> updates, Context.CancellableContext call) {
        CompletableFuture<Boolean> arrived = new CompletableFuture<>();
        var unused = arrived.orTimeout(SILENCE_SECONDS, TimeUnit.SECONDS)
                .exceptionally(silence -> call.cancel(streamEnded()));
        try {
            if (!updates.hasNext()) {
                throw streamEnded();
            }
            return updates.next();
        } finally {
            arrived.complete(true);
        }
    }

    private static StatusRuntimeException streamEnded() {
        return Status.UNAVAILABLE
                .withDescription("the node sends no more updates")
                .asRuntimeException();
    }

    private <T> Optional<T> askEach(Function<AdminServiceBlockingStub, T> command, boolean changes) {
        for (Address address : addresses) {
            Optional<T> answer = unusable.contains(address) ? Optional.empty() : ask(address, command, changes);
            if (answer.isPresent() || deadline.isExpired()) {
                return answer;
            }
        }
        return Optional.empty();
    }

    private <T> Optional<T> ask(Address address, Function<AdminServiceBlockingStub, T> command, boolean changes) {
        Duration patience = Collections.min(List.of(settings.connectTimeout(), settings.timeout()));
        Optional<String> silence = AdminConnection.probe(address, patience);
        if (silence.isPresent()) {
            complaints.put(address, silence.get());
            unusable.add(address);
            return Optional.empty();
        }
        AdminConnection node = new AdminConnection(address, settings);
        try (node) {
            return Optional.of(command.apply(node.stub().withDeadline(deadline)));
        } catch (StatusRuntimeException e) {
            String complaint = node.complaint(e.getStatus());
            if (node.isUnusable()) {
                unusable.add(address);
            } else if (!BROKEN_OFF.contains(e.getStatus().getCode())) {
                throw new AdminFailure(complaint);
            } else if (changes && !node.changedNothing(e)) {
                throw new AdminFailure(complaint + " (the request was not repeated: it may have taken effect)");
            }
            // An earlier refusal says more than the timeout of the last retry.
            complaints.merge(address, complaint, (earlier, last) -> deadline.isExpired() ? earlier : last);
            return Optional.empty();
        }
    }

    private AdminFailure failure() {
        return new AdminFailure(String.join("; ", new LinkedHashSet<>(complaints.values())));
    }

    private static Deadline after(Duration time) {
        return Deadline.after(time.toSeconds(), TimeUnit.SECONDS);
    }
}
