package io.muster.core.message;

/** The result of work that a heartbeat response asked a gateway to do. Ignored if the group no longer exists. */
public interface GatewayReport {}
