package io.muster.gateway.proxy;

import java.io.IOException;

/** The broker neither answers nor refuses. It may still execute the requests later. */
public final class BrokerSilentException extends IOException {
    private static final long serialVersionUID = 1L;

    public BrokerSilentException(String message) {
        super(message);
    }
}
