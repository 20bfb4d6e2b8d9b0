package io.muster.cli.groups.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cli.client.Json;
import io.muster.core.claim.ClaimStatus;
import io.muster.core.collection.Partitions;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.GroupDescription.DescribedConsumerMember;
import io.muster.core.message.GroupInspection;
import io.muster.core.value.GroupState;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.member.ClientInfo;
import io.muster.rpc.proto.AdminWire;
import io.muster.runtime.query.GroupObservation;
import io.muster.wire.AdminGroupCodec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupTextTest {
    private static final UUID TOPIC = new UUID(1, 2);

    private final GroupInspection group = new GroupInspection(
            new GroupDescription.Consumer(
                    "orders",
                    GroupState.RECONCILING,
                    3,
                    3,
                    "uniform",
                    List.of(new DescribedConsumerMember(
                            new GroupDescription.MemberIdentity(
                                    "m1", null, null, 2, new ClientInfo("app", "/10.0.0.1")),
                            List.of("t"),
                            "",
                            Partitions.of(TOPIC, 0, 1),
                            Partitions.of(TOPIC, 0),
                            false)),
                    new TreeMap<>(Map.of(TOPIC, "t"))),
            "held as muster-1, generation 4",
            List.of(GroupInspection.Wait.of("t-1: a fence")),
            List.of(
                    new HistoryEntry(1, 0, 2, Reason.JOINED, "m1", ""),
                    new HistoryEntry(2, 1_000, 3, Reason.SESSION_EXPIRED, "m2", "after 45 s")),
            List.of());

    @Test
    void describe_showsCurrentAndTargetSideBySide() {
        assertThat(GroupText.describe(AdminGroupCodec.encode(
                                        new GroupObservation(group, ClaimStatus.HELD, Map.of("m1", 7_000L), 9_500))
                                .setShard(2)
                                .setLeaderId("node3")
                                .build())
                        .lines())
                .contains(
                        "State:            Reconciling",
                        "Assignor:         uniform",
                        "Shard:            2, led by node3",
                        "Claim:            Muster holds the group on the brokers; nobody else can join it there.",
                        "Waits for:        t-1: a fence",
                        "MEMBER  INSTANCE  CLIENT  HOST       EPOCH  HEARTBEAT  CURRENT  TARGET",
                        "m1      -         app     /10.0.0.1  2      2 s ago    t[0, 1]  t[0]");
    }

    @Test
    void assignment_hasRanges_andScatteredPartitionsGoOnInTheNextLines() {
        AdminWire.GroupDetails.Builder details = AdminWire.GroupDetails.newBuilder();
        AdminWire.GroupDetails.Member.Builder member =
                details.addMembersBuilder().setMemberId("m");
        member.getCurrentBuilder()
                .addPartitionsBuilder()
                .setTopic("t")
                .addAllPartitions(
                        IntStream.range(0, 100).map(i -> 2 * i).boxed().toList());
        member.getTargetBuilder()
                .addActiveBuilder()
                .setSubtopologyId("0")
                .addAllPartitions(List.of(0, 1, 2, 3, 5, 6, 9));

        String text = GroupText.describe(details.build());

        assertThat(text).contains("0_[0-3, 5, 6, 9]", "t[0, 2, 4,", "198]");
        assertThat(text.lines()).allMatch(line -> line.length() < 120);
    }

    @Test
    void history_namesTheMemberByItsClientIdFirst() {
        HistoryEntry left =
                new HistoryEntry(1, 0, 2, Reason.LEFT, "m1", "client eu: billing at /10.0.0.7: with 2 more");

        assertThat(GroupText.history("orders", AdminGroupCodec.encode(List.of(left))))
                .contains("because: left, member eu: billing (m1 at 10.0.0.7): with 2 more");
    }

    @Test
    void history_answersWhyTheGroupLastRebalanced() {
        assertThat(GroupText.history("orders", AdminGroupCodec.encode(group.history()))
                        .lines())
                .first()
                .isEqualTo("Group orders last rebalanced at 1970-01-01T00:00:01Z to epoch 3, because: session expired"
                        + " (member m2): after 45 s");
    }

    @Test
    void history_withNotesAboutTheLastEpoch_namesWhatRaisedIt() {
        List<HistoryEntry> entries = List.of(
                new HistoryEntry(1, 0, 2, Reason.JOINED, "m1", ""),
                new HistoryEntry(2, 1_000, 3, Reason.LEFT, "m2", "client app"),
                new HistoryEntry(3, 2_000, 3, Reason.TASKS_ORPHANED, "", "tasks 0_1 wait"));

        assertThat(GroupText.history("orders", AdminGroupCodec.encode(entries)).lines())
                .first()
                .isEqualTo("Group orders last rebalanced at 1970-01-01T00:00:01Z to epoch 3, because: left (member m2):"
                        + " client app");
    }

    @Test
    void history_ofADeletedGroup_saysSo() {
        HistoryEntry end = new HistoryEntry(2, 2_000, 4, HistoryEntry.Reason.DELETED, "", "given back to the brokers");

        assertThat(GroupText.history("orders", AdminGroupCodec.encode(List.of(end)))
                        .lines())
                .first()
                .isEqualTo("Group orders was deleted at 1970-01-01T00:00:02Z: given back to the brokers");
    }

    @Test
    void describe_ofAStreamsGroup_showsTasksByRole_andWhatIsWrongWithTheClaim() {
        GroupDescription.DescribedStreamsMember member = new GroupDescription.DescribedStreamsMember(
                new GroupDescription.MemberIdentity("m1", "i1", null, 2, new ClientInfo("app", "/h")),
                0,
                "p1",
                null,
                new TreeMap<>(),
                new GroupDescription.ReportedOffsets(List.of(), List.of()),
                new TaskAssignment(Partitions.of("0", 0), Partitions.of("0", 1), Partitions.of("1", 2)),
                TaskAssignment.EMPTY);
        GroupInspection streams = new GroupInspection(
                new GroupDescription.Streams(
                        "app",
                        GroupState.NOT_READY,
                        2,
                        2,
                        "sticky",
                        GroupDescription.DescribedTopologies.NONE,
                        List.of(member)),
                "lost: reset",
                List.of(),
                List.of(),
                List.of());

        AdminWire.GroupDetails details = AdminGroupCodec.encode(
                        new GroupObservation(streams, ClaimStatus.IN_TROUBLE, Map.of(), 0))
                .build();

        assertThat(GroupText.describe(details))
                .contains("app (streams)", "NotReady", "lost: reset", "0_0 0_1(standby) 1_2(warmup)  -");
        assertThat(Json.write(GroupJson.describe(details)).replaceAll("[\\s\"]", ""))
                .contains(
                        "claimState:IN_TROUBLE",
                        "lastHeartbeat:null,processId:p1",
                        "current:{active:{0:[0]},standby:{0:[1]},warmup:{1:[2]}}");
    }
}
