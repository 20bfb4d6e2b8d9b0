package io.muster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.RecordedFrames;
import io.muster.rpc.proto.Wire;
import io.muster.support.Scheduler;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TopicLeasesTest {
    private final RecordedFrames gateway = new RecordedFrames();
    private final Scheduler timer = new Scheduler("timer");
    private final OneShard shards = new OneShard();
    private final ConnectedGateway holder = gateway.gateway(new ConnectedGateways(shards, timer), shards);
    private final TopicLeases leases = new TopicLeases(List.of(holder), any -> false, shards);

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void topics_droppedAndWantedAgainWhileTheGatewayDoesNotKeepUp_areLookedAt() {
        // Given
        leases.watch(0, Set.of("dropped", "kept"));
        gateway.ready = false;
        leases.watch(0, Set.of("kept"));
        leases.watch(0, Set.of("dropped", "kept", "new"));

        // When
        gateway.ready = true;
        leases.leaseAll();

        // Then
        assertThat(gateway.frames)
                .extracting(Wire.NodeFrame::getFrameCase)
                .containsExactly(
                        Wire.NodeFrame.FrameCase.TOPIC_LEASE,
                        Wire.NodeFrame.FrameCase.TOPIC_LEASE,
                        Wire.NodeFrame.FrameCase.TOPIC_LOOK);
        assertThat(gateway.frames.get(1).getTopicLease().getAddedList()).containsExactly("new");
        assertThat(gateway.frames.get(2).getTopicLook().getNamesList()).containsExactly("dropped");
    }

    @Test
    void topics_droppedForGood_areNotLookedAt() {
        // When
        leases.watch(0, Set.of("dropped", "kept"));
        leases.watch(0, Set.of("kept"));

        // Then
        assertThat(gateway.frames).allMatch(Wire.NodeFrame::hasTopicLease);
    }

    @Test
    void holder_hearsDifferences_andAllNamesUnderANewLease() {
        // When
        leases.watch(0, Set.of("dropped", "kept"));
        leases.watch(0, Set.of("kept", "new"));
        leases.onDisconnect(holder);

        // Then
        assertThat(gateway.frames)
                .map(Wire.NodeFrame::getTopicLease)
                .map(lease -> "+" + lease.getAddedList() + " -" + lease.getRemovedList())
                .containsExactly("+[dropped, kept] -[]", "+[new] -[dropped]", "+[kept, new] -[]");
    }
}
