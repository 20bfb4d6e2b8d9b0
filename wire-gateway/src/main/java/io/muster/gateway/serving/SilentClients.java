package io.muster.gateway.serving;

import io.muster.core.collection.SafeCopies;
import io.muster.rpc.proto.Wire;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds the client addresses that have fallen silent at this gateway, but are connected to another. That is only worth a warning: the
 * fault may be at the client's end, and behind NAT the two gateways may see different hosts (ADR 27). Confined to the thread that compares
 * the gateways. The time is counted in ticks of 500 ms.
 */
public final class SilentClients {
    /** A dead host must have gone silent at the other gateways too, and one late report must not end a warning. */
    static final int SETTLE_TICKS = 10;

    private final Addresses addresses;
    private final Consumer<List<String>> onChange;
    private List<String> reported = List.of();
    private int ticks;

    /** The state of the network between this gateway and its clients. */
    public interface Addresses {
        /**
         * The addresses that have stopped acknowledging packets.
         *
         * @param connectedElsewhere those of them that are known to be alive
         */
        Set<String> silent(Set<String> connectedElsewhere);

        boolean isConnected(String address);
    }

    /** @param onChange receives the addresses to warn of, sorted; must not block */
    public SilentClients(Addresses addresses, Consumer<List<String>> onChange) {
        this.addresses = addresses;
        this.onChange = onChange;
    }

    /** Returns the addresses that are silent here, for the other gateways to check. */
    Set<String> tick(Wire.Reach others) {
        Set<String> connectedElsewhere = SafeCopies.setOf(others.getConnectedClientsList());
        Set<String> silent = addresses.silent(connectedElsewhere);
        List<String> found =
                silent.stream().filter(connectedElsewhere::contains).sorted().toList();
        ticks = found.equals(reported) ? 0 : ticks + 1;
        if (ticks == SETTLE_TICKS) {
            ticks = 0;
            reported = found;
            onChange.accept(found);
        }
        return silent;
    }

    /** Those of the other gateways' silent addresses that are connected here. */
    Set<String> connected(Wire.Reach others) {
        return others.getSilentClientsList().stream()
                .filter(addresses::isConnected)
                .collect(Collectors.toSet());
    }
}
