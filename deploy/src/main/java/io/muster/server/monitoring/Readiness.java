package io.muster.server.monitoring;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The named checks behind {@code /readyz}. Thread-safe. */
public final class Readiness {
    private final List<Check> checks = new CopyOnWriteArrayList<>();
    private volatile BooleanSupplier outage = () -> false;

    private record Check(String name, BooleanSupplier passes, Supplier<String> reason) {}

    /** Adds a check, which must not wait for the network. Checks with the same name must all pass. */
    public void require(String name, BooleanSupplier passes) {
        require(name, passes, () -> "");
    }

    /** @param reason why the check fails; it must not name a group, topic or client */
    public void require(String name, BooleanSupplier passes, Supplier<String> reason) {
        checks.add(new Check(name, passes, reason));
    }

    /** @param outage whether the brokers are away for all gateways, so that this process is not to blame */
    public void detectOutageBy(BooleanSupplier outage) {
        this.outage = outage;
    }

    boolean isOutage() {
        return outage.getAsBoolean();
    }

    /** What follows "failed" for a check of this name; empty if it gives no reason. */
    String reason(String name) {
        return checks.stream()
                .filter(check -> check.name().equals(name))
                .map(check -> check.reason().get())
                .filter(reason -> !reason.isEmpty())
                .map(reason -> ": " + reason)
                .collect(Collectors.joining());
    }

    /** Runs all checks and returns the names of those that fail, in order. */
    public List<String> failing() {
        return run().entrySet().stream()
                .filter(check -> !check.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Runs all checks and returns their results by name. */
    SortedMap<String, Boolean> run() {
        SortedMap<String, Boolean> results = new TreeMap<>();
        checks.forEach(check -> results.merge(check.name(), check.passes().getAsBoolean(), Boolean::logicalAnd));
        return results;
    }
}
