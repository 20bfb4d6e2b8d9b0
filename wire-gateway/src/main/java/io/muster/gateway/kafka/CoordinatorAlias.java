package io.muster.gateway.kafka;

import io.muster.gateway.upstream.BrokerAddress;

/**
 * A second broker id for a coordinator's address. A client that does not know an id either takes the address that comes with it, or asks
 * for Metadata (ADR 11).
 */
public record CoordinatorAlias(BrokerAddress address) {
    private static final int FIRST_ID = 2_000_000_000;
    private static final int IDS = 100_000_000;

    /** Follows from the address, because old clients never forget a broker. */
    public int id() {
        return FIRST_ID + Math.floorMod((address.host() + ":" + address.port()).hashCode(), IDS);
    }

    /** Whether any gateway may have given this id to a coordinator. */
    public static boolean mayBe(int brokerId) {
        return brokerId >= FIRST_ID && brokerId < FIRST_ID + IDS;
    }
}
