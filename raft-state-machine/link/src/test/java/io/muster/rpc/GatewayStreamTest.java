package io.muster.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.rpc.proto.Wire;
import io.muster.session.ConnectedGateways;
import io.muster.session.OneShard;
import io.muster.support.Scheduler;
import io.muster.wire.CommandCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How a node batches what it sends to a gateway. */
final class GatewayStreamTest {
    private final Scheduler timer = new Scheduler("timer");
    private final OneShard shard = new OneShard();
    private final RecordedFrames out = new RecordedFrames();
    private final List<Runnable> sender = new ArrayList<>();
    private final GatewayStream stream =
            new GatewayStream(out, new ConnectedGateways(shard, timer), shard, OneShard.NODE, sender::add);

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void newGroups_ofOneLeadership_shareAFrame() {
        stream.ownedGroups(change(1, List.of("a"), List.of()));
        stream.ownedGroups(change(1, List.of("b"), List.of()));
        stream.ownedGroups(change(2, List.of("c"), List.of()));

        sender.forEach(Runnable::run);

        assertThat(sent()).containsExactly(change(1, List.of("a", "b"), List.of()), change(2, List.of("c"), List.of()));
    }

    @Test
    void deletion_doesNotOvertakeTheCreation() {
        List<Wire.OwnedGroups> changes = List.of(
                change(1, List.of("a"), List.of()),
                change(1, List.of(), List.of("a")),
                change(1, List.of("a"), List.of()));
        changes.forEach(stream::ownedGroups);

        sender.forEach(Runnable::run);

        assertThat(sent()).isEqualTo(changes);
    }

    @Test
    @SuppressWarnings("NullAway") // the defect
    void answerThatCannotBeEncoded_isRefused_andTheOthersOfItsFrameAreSent() {
        OneShard defective = new OneShard() {
            @Override
            public CompletableFuture<Response> submit(Command command) {
                String message = command.groupId().equals("bad") ? null : "none";
                return CompletableFuture.completedFuture(new Response.Refused(GroupError.GROUP_ID_NOT_FOUND, message));
            }
        };
        GatewayStream opened =
                new GatewayStream(out, new ConnectedGateways(defective, timer), defective, OneShard.NODE, sender::add);
        opened.onNext(OneShard.hello("gateway"));
        Wire.GatewayFrame.Builder frame = Wire.GatewayFrame.newBuilder();
        for (String groupId : List.of("a", "bad", "z")) {
            frame.getRequestsBuilder()
                    .addRequestsBuilder()
                    .setCommand(CommandCodec.encode(new GroupCommand.DescribeConfigs(groupId)));
        }

        opened.onNext(frame.build());
        sender.forEach(Runnable::run);

        assertThat(out.frames.stream().flatMap(sent -> sent.getReplies().getRepliesList().stream()))
                .extracting(reply -> reply.getResponse().getRefused().getError())
                .containsExactly("GROUP_ID_NOT_FOUND", "COORDINATOR_NOT_AVAILABLE", "GROUP_ID_NOT_FOUND");
    }

    @Test
    void gatewayBelowTheFloor_getsNoWelcome_andNoAnswer() {
        Wire.GatewayFrame.Builder hello = OneShard.hello("gateway").toBuilder();
        hello.getHelloBuilder().setSupportedFeatureLevel(FeatureLevel.FLOOR - 1);

        stream.onNext(hello.build());
        stream.ownedGroups(change(1, List.of("a"), List.of()));
        sender.forEach(Runnable::run);

        assertThat(out.frames).isEmpty();
    }

    private List<Wire.OwnedGroups> sent() {
        return out.frames.stream().map(Wire.NodeFrame::getOwnedGroups).toList();
    }

    private static Wire.OwnedGroups change(long term, List<String> added, List<String> removed) {
        return Wire.OwnedGroups.newBuilder()
                .setTerm(term)
                .addAllAdded(added)
                .addAllRemoved(removed)
                .build();
    }
}
