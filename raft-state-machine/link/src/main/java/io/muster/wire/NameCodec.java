package io.muster.wire;

import io.muster.codec.value.ValueCodec;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.rpc.proto.Wire;

/** Translates enum values. */
final class NameCodec {
    private NameCodec() {}

    static Wire.GroupType encode(GroupType type) {
        return switch (type) {
            case CONSUMER -> Wire.GroupType.GROUP_TYPE_CONSUMER;
            case STREAMS -> Wire.GroupType.GROUP_TYPE_STREAMS;
        };
    }

    /** Decodes a group type; throws {@link InvalidFrameException} for an unknown one. */
    static GroupType decode(Wire.GroupType message) {
        return switch (message) {
            case GROUP_TYPE_CONSUMER -> GroupType.CONSUMER;
            case GROUP_TYPE_STREAMS -> GroupType.STREAMS;
            case GROUP_TYPE_UNSPECIFIED, UNRECOGNIZED -> throw new InvalidFrameException("unknown group type");
        };
    }

    /** Decodes an error by name. An unknown error from a newer node becomes the retriable COORDINATOR_NOT_AVAILABLE. */
    static GroupError decodeError(String name) {
        return ValueCodec.constant(GroupError.class, name).orElse(GroupError.COORDINATOR_NOT_AVAILABLE);
    }

    static GroupState decodeState(String name) {
        return ValueCodec.constant(GroupState.class, name)
                .orElseThrow(() -> new InvalidFrameException("unknown group state " + name));
    }
}
