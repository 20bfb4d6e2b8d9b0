package io.muster.rpc;

import io.grpc.Context;
import io.muster.security.ClusterRole;
import io.muster.security.ClusterTls;

/** Tells who makes the present call that changes something, for a group's history. */
public final class Callers {
    private static final Context.Key<ClusterTls.Caller> CALLER = Context.key("muster-caller");

    private Callers() {}

    static Context contextOf(ClusterTls.Caller caller) {
        return Context.current().withValue(CALLER, caller);
    }

    /**
     * The name in the caller's certificate, followed by the one that it claims. A node passes on a name that it has completed already. Needs
     * the call's gRPC context.
     */
    public static String nameOf(String claimed) {
        ClusterTls.Caller caller = CALLER.get();
        if (caller == null || caller.role() == ClusterRole.NODE) {
            return claimed;
        }
        return claimed.isEmpty() ? caller.name() : caller.name() + " (" + claimed + ")";
    }
}
