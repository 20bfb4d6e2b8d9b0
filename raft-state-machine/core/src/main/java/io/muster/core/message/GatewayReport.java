package io.muster.core.message;

/** A gateway's answer to a {@link BrokerQuestion}. Ignored if the group no longer exists. */
public interface GatewayReport {}
