package io.muster.gateway.coordinator;

import io.muster.session.RefusalTally;

/**
 * An error that a client got in a response about a group.
 *
 * @param request Kafka's name of the API
 * @param error Kafka's name of the error
 * @param isTransient whether the error only tells the client to retry
 */
public record ClientRefusal(
        String groupId, String request, String error, boolean isTransient, RefusalTally.RefusedClient client) {}
