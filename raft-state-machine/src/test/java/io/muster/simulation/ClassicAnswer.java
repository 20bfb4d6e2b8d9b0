package io.muster.simulation;

import io.muster.core.message.Response;
import io.muster.core.value.GroupError;

/**
 * What a classic member hears, from a broker or from Muster.
 *
 * @param memberId the id that a JoinGroup's answer names
 */
record ClassicAnswer(String memberId, Response response) {
    static ClassicAnswer of(Response response) {
        return new ClassicAnswer("", response);
    }

    static ClassicAnswer refusal(GroupError error) {
        return of(new Response.Refused(error, "by a broker or a gateway"));
    }

    boolean isRefusal() {
        return response instanceof Response.Refused;
    }

    boolean is(GroupError error) {
        return response instanceof Response.Refused refused && refused.error() == error;
    }
}
