package io.muster.gateway.connection;

import io.muster.gateway.frame.ResponseOrderer;

/** The places of a request that gets a response: among its connection's responses, and in its backlog. */
record PendingResponse(ResponseOrderer.Slot slot, RequestBacklog.Entry entry) {}
