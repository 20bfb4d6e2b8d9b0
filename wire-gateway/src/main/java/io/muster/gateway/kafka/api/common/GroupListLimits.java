package io.muster.gateway.kafka.api.common;

import io.muster.core.limit.ClientLimit;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.message.ErrorResponses;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Limits the groups that Muster answers about in one request. Each costs a command, and a repeated one multiplies the answer. */
public final class GroupListLimits {
    private GroupListLimits() {}

    /**
     * The groups to describe: as they were asked for, or each once if they repeat too often. Clients look descriptions up by group id.
     *
     * @throws MalformedRequestException if there are too many
     */
    public static List<String> toDescribe(KafkaRequest request, List<String> groupIds)
            throws MalformedRequestException {
        request.refuseIf(ClientLimit.GROUPS_IN_REQUEST.check(groupIds.size()));
        List<String> distinct = groupIds.stream().distinct().toList();
        return groupIds.size() - distinct.size() > ClientLimit.REPEATED_GROUPS.max() ? distinct : groupIds;
    }

    /**
     * INVALID_REQUEST for every item of a request that repeats groups too often.
     *
     * @throws MalformedRequestException if it names so many that even this answer would be large
     */
    public static Optional<Route> refusal(KafkaRequest request, ApiMessage asked, List<String> groupIds)
            throws MalformedRequestException {
        request.refuseIf(ClientLimit.GROUPS_IN_REQUEST.check(groupIds.size()));
        return ClientLimit.REPEATED_GROUPS
                .check(groupIds.size() - new HashSet<>(groupIds).size())
                .map(why -> {
                    groupIds.forEach(groupId -> request.onRefused(groupId, why.cause()));
                    return Route.Answer.of(
                            ErrorResponses.of(request, asked, Errors.INVALID_REQUEST.exception(why.message())));
                });
    }
}
