package io.muster.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Context;
import io.muster.admin.call.CallThreads;
import io.muster.core.GroupStory;
import io.muster.core.consumer.ConsumerStoryScript;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.session.BrokerOffsets;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How many calls of each kind work at a time, what they can hold up, and when they end. */
final class CallLimitsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int CALLS = 4;
    private static final GroupRequest GROUP =
            GroupRequest.newBuilder().setGroupId(GroupStory.GROUP).build();

    private final CompletableFuture<Boolean> finish = new CompletableFuture<>();
    private final List<Thread> waitingForBrokers = new CopyOnWriteArrayList<>();
    private final AdminNode node = new AdminNode("a", "a", Optional.of((_, _) -> neverAnswer()), Optional.empty());

    enum Kind {
        STATUS("admin", 2),
        DIGEST("admin-digest", 1),
        SNAPSHOT("admin-slow", 2),
        EXPLANATION("admin-explain", 1),
        WHAT_IF("admin-what-if", 1),
        CONFIG("admin-configs", 1),
        LIST("admin-list", 2);

        private final String threads;
        private final int permits;

        Kind(String threads, int permits) {
            this.threads = threads;
            this.permits = permits;
        }

        Object call(AdminServiceBlockingStub stub) {
            return switch (this) {
                case STATUS, DIGEST ->
                    stub.nodeStatus(AdminWire.NodeStatusRequest.newBuilder()
                            .setDigests(this == DIGEST)
                            .build());
                case SNAPSHOT -> stub.takeSnapshot(AdminWire.TakeSnapshotRequest.getDefaultInstance());
                case EXPLANATION -> stub.listConstraints(GROUP);
                case WHAT_IF ->
                    stub.whatIf(AdminWire.WhatIfRequest.newBuilder()
                            .setGroupId(GroupStory.GROUP)
                            .setAdd(1)
                            .build());
                case CONFIG ->
                    stub.alterGroupConfigs(AdminWire.AlterGroupConfigsRequest.newBuilder()
                            .setGroupId(GroupStory.GROUP)
                            .setLimitedPrefix(GroupStory.GROUP)
                            .addChanges(AdminWire.AlterGroupConfigsRequest.Change.newBuilder()
                                    .setName("consumer.session.timeout.ms")
                                    .setValue("50000"))
                            .build());
                case LIST -> stub.listTenants(AdminWire.ListTenantsRequest.getDefaultInstance());
            };
        }
    }

    CallLimitsTest() throws IOException {
        ConsumerStoryScript script = new ConsumerStoryScript();
        var _ = script.play("""
            > topics foo=2
            > join m1 topics=foo
            """);
        node.story = Optional.of(script.story());
        node.change(GroupStory.GROUP, 1);
    }

    @AfterEach
    void stop() {
        finish.complete(true);
        node.close();
    }

    @ParameterizedTest
    @EnumSource
    void callsOfOneKind_workOnlySoManyAtATime_andHoldUpNoOtherKind(Kind busy) {
        // Given
        AtomicInteger working = new AtomicInteger();
        node.onWork = () -> {
            if (Thread.currentThread().getName().matches(busy.threads + "-\\d+") && !finish.isDone()) {
                working.incrementAndGet();
                finish.join();
            }
        };
        List<CompletableFuture<Object>> calls = start(Context.ROOT, busy::call);
        await().until(() -> working.get() >= busy.permits);

        // When
        Stream.of(Kind.values()).filter(other -> other != busy).forEach(other -> other.call(node.stub()));
        var _ = node.stub().listLiveness(AdminWire.ListLivenessRequest.getDefaultInstance());

        // Then
        assertThat(working).hasValue(busy.permits);
        finish.complete(true);
        calls.forEach(call -> assertThat(call).succeedsWithin(TIMEOUT));
    }

    @Test
    void callsThatWaitForTheBrokers_holdNoPermit_andEndWithTheirCaller() {
        Context.CancellableContext caller = Context.ROOT.withCancellation();
        start(caller, stub -> stub.groupLag(GROUP));
        await().until(() -> waitingForBrokers.size() == CALLS);

        Stream.of(Kind.values()).forEach(kind -> kind.call(node.stub()));
        caller.close();

        await().until(() -> waitingForBrokers.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void close_endsTheCalls() {
        List<CompletableFuture<Object>> calls = start(Context.ROOT, stub -> stub.groupLag(GROUP));
        await().until(() -> waitingForBrokers.size() == CALLS);

        node.service.close();

        calls.forEach(call -> assertThat(call)
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("UNAVAILABLE: the node stops"));
    }

    private List<CompletableFuture<Object>> start(Context caller, Function<AdminServiceBlockingStub, Object> call) {
        return Stream.generate(() -> CallThreads.start(caller, () -> call.apply(node.stub())))
                .limit(CALLS)
                .toList();
    }

    private CompletableFuture<BrokerOffsets.Reading> neverAnswer() {
        waitingForBrokers.add(Thread.currentThread());
        return new CompletableFuture<>();
    }
}
