package io.muster.gateway.kafka;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Decides when one connection's client must forget its coordinator (ADR 11). librdkafka keeps a coordinator's address
 * for as long as FindCoordinator names the same broker id, even if that address is a dead gateway's. It forgets it on
 * COORDINATOR_NOT_AVAILABLE. Confined to the connection's thread.
 */
public final class CachedCoordinators {
    /** A client whose coordinator is unreachable asks every second. A client that starts within this time is delayed by one retry. */
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private boolean isLibrdkafka;
    private OptionalLong groupToldOf = OptionalLong.empty();
    private OptionalLong transactionToldOf = OptionalLong.empty();

    /** Notes the software that the client names in ApiVersions (KIP-511). Bindings give their own name, and librdkafka's in the version. */
    public void introduced(String softwareName, String softwareVersion) {
        isLibrdkafka = softwareName.contains("rdkafka")
                || softwareVersion.contains("rdkafka")
                || softwareName.startsWith("confluent-kafka");
    }

    /**
     * Whether this FindCoordinator must be refused. That happens once for each kind of coordinator after each move.
     *
     * @param ofGroup false for a transaction's coordinator
     * @param movedAtNanos when the brokers were last shown at other gateways, if ever, on the clock of {@code nowNanos}
     */
    public boolean mustForget(boolean ofGroup, OptionalLong movedAtNanos, long nowNanos) {
        if (!isLibrdkafka
                || movedAtNanos.isEmpty()
                || nowNanos - movedAtNanos.getAsLong() > RECENT_NANOS
                || movedAtNanos.equals(ofGroup ? groupToldOf : transactionToldOf)) {
            return false;
        }
        if (ofGroup) {
            groupToldOf = movedAtNanos;
        } else {
            transactionToldOf = movedAtNanos;
        }
        return true;
    }
}
