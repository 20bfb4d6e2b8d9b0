package io.muster.gateway.kafka;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What one connection shows of its client's knowledge of the coordinators' addresses (ADR 11). Times are {@link System#nanoTime}. Confined
 * to the connection's thread.
 */
public final class CachedCoordinators {
    private static final long LISTED_NANOS = Duration.ofSeconds(30).toNanos();

    private final long openedAtNanos;
    private OptionalLong metadataAtNanos = OptionalLong.empty();
    private OptionalLong remedyAtNanos = OptionalLong.empty();
    private @Nullable CoordinatorAlias alias;
    private long aliasAtNanos;

    public CachedCoordinators(long openedAtNanos) {
        this.openedAtNanos = openedAtNanos;
    }

    public boolean wasOpenAt(long nanos) {
        return openedAtNanos - nanos < 0;
    }

    /** Notes that the client gets the brokers' present addresses. */
    public void onMetadata(long nowNanos) {
        metadataAtNanos = OptionalLong.of(nowNanos);
    }

    public boolean hasMetadataSince(long nanos) {
        return metadataAtNanos.isPresent() && metadataAtNanos.getAsLong() - nanos > 0;
    }

    /** Notes that the client is made to forget a coordinator. */
    public void onRemedy(long nowNanos) {
        remedyAtNanos = OptionalLong.of(nowNanos);
    }

    public boolean hasRemedySince(long nanos) {
        return remedyAtNanos.isPresent() && remedyAtNanos.getAsLong() - nanos >= 0;
    }

    /** Notes an alias that the client may look for in Metadata. */
    public void onAlias(CoordinatorAlias given, long nowNanos) {
        alias = given;
        aliasAtNanos = nowNanos;
    }

    /** The alias that this connection's Metadata must list. An admin client may wait for it until its call times out. */
    public Optional<CoordinatorAlias> listedAlias(long nowNanos) {
        return Optional.ofNullable(alias).filter(given -> nowNanos - aliasAtNanos < LISTED_NANOS);
    }
}
