package io.muster.gateway.kafka.offsets;

import io.muster.core.message.CommitCommand;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** A client's commit as an OffsetCommit, whichever API it came by, and the translation back to that API. */
interface CommitMessages {
    ApiKeys api();

    CommitCommand.Kind kind();

    /** Empty for a plain commit. */
    String transactionalId();

    /** The client's. */
    short version();

    /** The version in which the request goes upstream as the client sent it. */
    short upstreamVersion();

    /** The version in which it goes upstream under the claim; one that can name a member. */
    short versionUnderClaim();

    /** The first version whose topics come by id. */
    short firstWithTopicIds();

    OffsetCommitRequestData request();

    /** The client's request with the member and topics of this one. */
    ApiMessage toUpstream(OffsetCommitRequestData request);

    OffsetCommitResponseData fromUpstream(ApiMessage response);

    ApiMessage toClient(OffsetCommitResponseData answer);

    /** Whether the client names topics by id. */
    default boolean isByTopicId() {
        return version() >= firstWithTopicIds();
    }

    /** Whether the broker gets names where the client sent ids. */
    default boolean isTranslated() {
        return isByTopicId() && upstreamVersion() < firstWithTopicIds();
    }
}
