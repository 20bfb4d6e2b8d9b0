package io.muster.gateway.kafka.offsets;

import java.io.IOException;

/** A client's upstream connection was closed, because the client's own connection has ended. That is no fault. */
public final class ClientClosedException extends IOException {
    private static final long serialVersionUID = 1L;

    public ClientClosedException() {
        super("the connection was closed");
    }
}
