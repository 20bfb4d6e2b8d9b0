package io.muster.core.value.claim;

/** The durable part of a group's claim on the upstream cluster. */
public sealed interface Claim {
    /**
     * Not claimed. The fields are set between an early release and the restart of the brokers' offset retention that makes up for it,
     * and while members are served before the claim.
     *
     * @param restartAtMillis when that restart is due, in milliseconds since 1970; 0 if none is
     * @param offsets the offsets as Muster and its clients left them; unknown until they are read
     * @param generation that of the claim when it left
     */
    record None(long restartAtMillis, OffsetsDigest offsets, int generation) implements Claim {
        public None() {
            this(0, OffsetsDigest.UNKNOWN, 0);
        }

        public boolean awaitsRestart() {
            return restartAtMillis != 0;
        }

        public None withOffsets(OffsetsDigest next) {
            return new None(restartAtMillis, next, generation);
        }
    }

    /**
     * Held with this identity.
     *
     * @param sessionTimeoutMillis session timeout that upstream took, milliseconds
     */
    record Held(ClaimIdentity identity, int sessionTimeoutMillis) implements Claim {}

    /**
     * The broker no longer has our member. No partition is handed out until the claim is held again.
     *
     * @param detail for operators; no decision reads it
     */
    record Lost(String detail, Kind kind) implements Claim {

        public static final Lost SUSPENDED = new Lost("stepped aside while offsets are deleted", Kind.SUSPENDED);

        /** What the loss means for the members. */
        public enum Kind {
            /** The claim has left on purpose, and returns at once. */
            SUSPENDED,
            /** The next join shows whether other clients could have used the group. */
            UNCONFIRMED,
            /** Other clients may have used it. Members give up their partitions, and are removed once the claim is back. */
            OPEN
        }

        /** A loss that was not on purpose. */
        public Lost(String detail, boolean open) {
            this(detail, open ? Kind.OPEN : Kind.UNCONFIRMED);
        }

        public boolean open() {
            return kind == Kind.OPEN;
        }
    }
}
