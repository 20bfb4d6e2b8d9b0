package io.muster.gateway.coordinator;

import io.muster.codec.value.ValueCodec;
import io.muster.core.limit.MessageSizeLimits;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.core.value.topic.TopicInfo;
import io.muster.gateway.coordinator.PendingRequest.Question;
import io.muster.rpc.proto.Wire;
import io.muster.runtime.port.TopicReport;
import io.muster.session.CoordinatorAnswer;
import io.muster.wire.CommandCodec;
import io.muster.wire.InvalidFrameException;
import io.muster.wire.NodeFrames;
import io.muster.wire.ResponseCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Translates what a gateway asks a node and reports to it, and the answers. */
final class GatewayFrames {
    /** Of the frame around a request; ample. */
    private static final int FRAMING_BYTES = 64;

    static final int MAX_REQUEST_BYTES = MessageSizeLimits.DEFAULT.messageBytes() - FRAMING_BYTES;

    private GatewayFrames() {}

    static Wire.Request encode(PendingRequest request) {
        Wire.Request.Builder message = Wire.Request.newBuilder().setCorrelationId(request.number());
        return switch (request.question()) {
            case Question.Decide decide ->
                message.setCommand(CommandCodec.encode(decide.toSend()))
                        .setTimeoutMillis(decide.timeoutMillis())
                        .build();
            case Question.ListGroups list -> message.setListShard(list.shard()).build();
        };
    }

    /** An unknown answer from a newer node still completes the request. */
    static CoordinatorAnswer decode(Wire.Reply reply) {
        try {
            return switch (reply.getAnswerCase()) {
                case NOT_LEADER -> new CoordinatorAnswer.NotLeader(NodeFrames.decode(reply.getNotLeader()));
                case LISTINGS ->
                    new CoordinatorAnswer.Listed(
                            NodeFrames.decode(reply.getListings().getGroupsList()));
                case RESPONSE, ANSWER_NOT_SET ->
                    new CoordinatorAnswer.Decided(ResponseCodec.decode(reply.getResponse()));
            };
        } catch (InvalidFrameException e) {
            return new CoordinatorAnswer.Decided(new Response.Refused(
                    GroupError.COORDINATOR_NOT_AVAILABLE, "The node speaks a newer version: " + e.getMessage()));
        }
    }

    /** One frame, or several if the report is too large for one. */
    static List<Wire.GatewayFrame> of(int shard, long lease, TopicReport report) {
        Wire.GatewayFrame frame = frameOf(shard, lease, report);
        if (frame.getSerializedSize() <= MessageSizeLimits.DEFAULT.messageBytes()
                || report.present().size() < 2) {
            return List.of(frame);
        }
        int half = report.present().size() / 2;
        List<TopicInfo> present = report.present();
        List<Wire.GatewayFrame> frames = new ArrayList<>(
                of(shard, lease, new TopicReport(present.subList(0, half), report.absent(), report.deleted())));
        frames.addAll(of(shard, lease, new TopicReport(present.subList(half, present.size()), Set.of(), Set.of())));
        return List.copyOf(frames);
    }

    private static Wire.GatewayFrame frameOf(int shard, long lease, TopicReport report) {
        return Wire.GatewayFrame.newBuilder()
                .setTopicReport(Wire.TopicReport.newBuilder()
                        .setShard(shard)
                        .setLease(lease)
                        .addAllPresent(report.present().stream()
                                .map(ValueCodec::encode)
                                .toList())
                        .addAllAbsent(new TreeSet<>(report.absent()))
                        .addAllDeleted(new TreeSet<>(report.deleted())))
                .build();
    }
}
