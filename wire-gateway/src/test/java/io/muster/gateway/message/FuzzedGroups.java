package io.muster.gateway.message;

import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.coordinator.FakeCoordinator;
import io.muster.wire.CommandCodec;
import java.util.EnumSet;
import java.util.concurrent.CompletableFuture;

/** A coordinator that owns one group, has each command go over the wire and back, and refuses it. */
final class FuzzedGroups extends FakeCoordinator {
    static final String OWNED = "owned";

    /** All that have an answer. A superseded connection is closed instead, as {@code MemberRequestsTest} shows. */
    private static final GroupError[] ERRORS =
            EnumSet.complementOf(EnumSet.of(GroupError.CONNECTION_SUPERSEDED)).toArray(GroupError[]::new);

    private int turn;
    int commands;

    @Override
    public CompletableFuture<Response> submit(Command command) {
        commands++;
        if (!CommandCodec.decode(CommandCodec.encode(command)).equals(command)) {
            throw new AssertionError("changed on the wire: " + command);
        }
        turn = (turn + 1) % ERRORS.length;
        return CompletableFuture.completedFuture(new Response.Refused(ERRORS[turn], "refused"));
    }

    @Override
    public boolean owns(String groupId) {
        return groupId.equals(OWNED);
    }
}
