package io.muster.runtime;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One run of a consumer in a situation of {@link VerdictsTest}. The head of the table explains its options. */
final class ModelConsumer {
    final String name;
    final List<String> topics;
    final Map<String, String> options;

    /** The next offset of each partition that it has. */
    final Map<ModelLog, Double> positions = new LinkedHashMap<>();

    /** It fetches nothing from these until it has given them up. */
    final Set<ModelLog> stalled = new HashSet<>();

    String memberId;
    boolean hangs;
    boolean isDead;

    private final Map<ModelLog, Long> lastCommits = new HashMap<>();
    private int seconds;
    private double handled;

    ModelConsumer(String name, String memberId, List<String> topics, Map<String, String> options) {
        this.name = name;
        this.memberId = memberId;
        this.topics = topics;
        this.options = new HashMap<>(options);
    }

    boolean has(String option) {
        return !options.getOrDefault(option, "no").equals("no");
    }

    /** Commits what it gives up, as a client with automatic commits does. */
    void own(Collection<ModelLog> logs) {
        if (!logs.containsAll(positions.keySet())) {
            commit();
        }
        positions.keySet().retainAll(logs);
        if (!has("staysStalled")) {
            stalled.retainAll(logs);
        }
        logs.stream().filter(log -> !positions.containsKey(log)).forEach(log -> {
            boolean isUsable = log.committed >= log.start && log.committed <= log.end;
            long first = isUsable ? log.committed + (has("last") ? 1 : 0) : has("latest") ? log.end : log.start;
            positions.put(log, (double) first);
            lastCommits.put(log, first);
        });
    }

    void workOneSecond() {
        if (hangs || isDead) {
            return;
        }
        double rate = Double.parseDouble(options.getOrDefault("rate", "1000"));
        int delay = ModelSituation.seconds(options.getOrDefault("delay", "0s"));
        if (has("jobs")) {
            String[] lengths = options.get("jobs").split(",", -1);
            rate = 1.0 / ModelSituation.seconds(lengths[(int) (handled + 1e-6) % lengths.length]);
        }
        double left = Math.min(rate, Double.parseDouble(options.getOrDefault("max", "Infinity")) - handled);
        List<ModelLog> busy = new ArrayList<>(positions.keySet());
        busy.removeIf(log -> waiting(log, delay) <= 0 || stalled.contains(log));
        if (!has("inTurn")) {
            // What a partition leaves of its share goes to the others.
            busy.sort(Comparator.comparingDouble(log -> waiting(log, delay)));
        }
        for (int i = 0; i < busy.size(); i++) {
            double records = Math.min(waiting(busy.get(i), delay), has("inTurn") ? left : left / (busy.size() - i));
            positions.merge(busy.get(i), records, Double::sum);
            left -= records;
            handled += records;
        }
        if (++seconds % ModelSituation.seconds(options.getOrDefault("commit", "5s")) == 0) {
            commit();
        }
    }

    private double waiting(ModelLog log, int delaySeconds) {
        return (double) log.readable(delaySeconds) - positions.merge(log, (double) log.start, Math::max);
    }

    /** As librdkafka does, it leaves out the partitions in which it has not moved. */
    private void commit() {
        if (hangs || isDead || has("noCommits")) {
            return;
        }
        long batch = Long.parseLong(options.getOrDefault("flush", "1"));
        positions.forEach((log, position) -> {
            long next = (long) (position + 1e-6) / batch * batch;
            if (lastCommits.put(log, next) != next && next != log.start) {
                log.committed = next - (has("last") ? 1 : 0);
                log.hasLeaderEpoch = !has("noEpochs");
            }
        });
    }
}
