package io.muster.gateway.kafka.api.common;

import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Reads the error of a heartbeat's response, whatever the group's type. */
public final class HeartbeatErrors {
    private HeartbeatErrors() {}

    /** NONE for the responses of all other APIs. */
    public static Errors of(ApiMessage response) {
        if (response instanceof ConsumerGroupHeartbeatResponseData consumer) {
            return Errors.forCode(consumer.errorCode());
        }
        return response instanceof StreamsGroupHeartbeatResponseData streams
                ? Errors.forCode(streams.errorCode())
                : Errors.NONE;
    }
}
