package io.muster.core.limit;

import java.util.stream.Stream;

/** Why a request was refused, where its error does not say. The names are sent between nodes and gateways, and in the admin API. */
public sealed interface RefusalCause permits ServiceLimit, ClientLimit, RefusalCause.Other {
    /** The causes that are no limits. */
    enum Other implements RefusalCause {
        /** The error says all that a program needs. Also a cause of a later release. */
        NONE,
        /** The group does not exist. One of another type gets the same error. */
        NO_SUCH_GROUP,
        /** Another cluster's claim holds the group. */
        FOREIGN_CLAIM
    }

    String name();

    default boolean isLimit() {
        return !(this instanceof Other);
    }

    default RefusalReason withMessage(String message) {
        return new RefusalReason(this, message);
    }

    static RefusalCause named(String name) {
        return Stream.<RefusalCause[]>of(Other.values(), ServiceLimit.values(), ClientLimit.values())
                .flatMap(Stream::of)
                .filter(cause -> cause.name().equals(name))
                .findFirst()
                .orElse(Other.NONE);
    }
}
