package io.muster.cluster.simulation.broker;

import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A member of a classic group, and the request for whose response it waits. */
final class MemberModel {
    final String id;
    final @Nullable String instanceId;

    /** Its latest JoinGroup. */
    JoinGroupRequestData join;

    byte[] assignment = {};
    long sessionEndsAtMillis;

    @Nullable
    Consumer<JoinGroupResponseData> awaitsJoin;

    @Nullable
    Consumer<SyncGroupResponseData> awaitsSync;

    MemberModel(String id, JoinGroupRequestData join) {
        this.id = id;
        this.instanceId = join.groupInstanceId();
        this.join = join;
    }

    /** What a broker stores of it. */
    MemberModel stored() {
        MemberModel copy = new MemberModel(id, join);
        copy.assignment = assignment;
        return copy;
    }

    boolean supports(String protocol) {
        return join.protocols().find(protocol) != null;
    }

    byte[] metadata(String protocol) {
        return join.protocols().find(protocol).metadata();
    }

    boolean hasSameProtocolsAs(JoinGroupRequestData other) {
        return List.copyOf(join.protocols())
                .toString()
                .equals(List.copyOf(other.protocols()).toString());
    }

    boolean isWaiting() {
        return awaitsJoin != null || awaitsSync != null;
    }

    void answerJoin(JoinGroupResponseData response) {
        if (awaitsJoin != null) {
            awaitsJoin.accept(response.setMemberId(id));
            awaitsJoin = null;
        }
    }

    void answerSync(SyncGroupResponseData response) {
        if (awaitsSync != null) {
            awaitsSync.accept(response);
            awaitsSync = null;
        }
    }

    void refuseJoin(Errors error) {
        answerJoin(new JoinGroupResponseData().setErrorCode(error.code()));
    }

    void refuseSync(Errors error) {
        answerSync(new SyncGroupResponseData().setErrorCode(error.code()));
    }
}
