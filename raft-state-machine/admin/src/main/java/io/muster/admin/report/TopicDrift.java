package io.muster.admin.report;

import io.muster.core.state.HistoryMessages;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.session.BrokerTopicSettings.Settings;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The settings in which existing internal topics differ from a topology (KIP-1071). A setting that the topology leaves out is the
 * operator's choice, and never differs.
 *
 * @param differences ordered by topic
 * @param gap a sentence that says what could not be compared
 */
public record TopicDrift(List<Difference> differences, Optional<String> gap) {
    public static final TopicDrift NONE = new TopicDrift(List.of(), Optional.empty());

    /** The name under which the replication factor is listed among the configs. */
    public static final String REPLICATION_FACTOR = "replication.factor";

    /** Matches only short numbers, so that parsing stays cheap whatever a client has sent. */
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{0,30}\\.?\\d{1,30}(e[-+]?\\d{1,3})?");

    /** One setting of one topic. */
    public record Difference(String topic, String config, String wanted, String actual) {}

    public TopicDrift {
        differences = List.copyOf(differences);
    }

    public static TopicDrift unknown(String reason) {
        return new TopicDrift(
                List.of(), Optional.of("The configs of the internal topics are unknown: " + reason + "."));
    }

    /** Returns the names of the configs to request from the brokers, by topic. */
    public static Map<String, Set<String>> configNames(Topology topology) {
        SortedMap<String, Set<String>> names = new TreeMap<>();
        topology.internalTopics().forEach((name, topic) -> {
            if (topic.replicationFactor() > 0 || !topic.configs().isEmpty()) {
                names.put(name, topic.configs().keySet());
            }
        });
        return names;
    }

    /** @param existing the brokers' answer for {@link #configNames} */
    public static TopicDrift of(Topology topology, Map<String, Settings> existing) {
        List<Difference> differences = new ArrayList<>();
        SortedMap<String, String> errors = new TreeMap<>();
        topology.internalTopics().forEach((name, wanted) -> {
            Settings actual = existing.get(name);
            if (actual != null) {
                differences.addAll(compare(wanted, actual));
                errors.put(name, actual.error());
            }
        });
        errors.values().removeIf(String::isEmpty);
        return new TopicDrift(differences, errors.isEmpty() ? Optional.empty() : Optional.of(gap(errors)));
    }

    private static List<Difference> compare(InternalTopic wanted, Settings actual) {
        List<Difference> differences = new ArrayList<>();
        int replicas = wanted.replicationFactor();
        if (replicas > 0 && actual.replicationFactor() > 0 && replicas != actual.replicationFactor()) {
            differences.add(new Difference(
                    wanted.name(),
                    REPLICATION_FACTOR,
                    String.valueOf(replicas),
                    String.valueOf(actual.replicationFactor())));
        }
        wanted.configs().forEach((config, value) -> {
            String inForce = actual.configs().get(config);
            if (inForce != null && !meaning(value).equals(meaning(inForce))) {
                differences.add(new Difference(wanted.name(), config, value, inForce));
            }
        });
        return differences;
    }

    /** Normalizes a value. The brokers parse and reformat values, so spaces, case, the order of a list and the form of a number must not matter. */
    private static Set<String> meaning(String value) {
        return Arrays.stream(value.toLowerCase(Locale.ROOT).split(","))
                .map(String::strip)
                .map(part -> NUMBER.matcher(part).matches()
                        ? new BigDecimal(part).stripTrailingZeros().toString()
                        : part)
                .collect(Collectors.toSet());
    }

    private static String gap(SortedMap<String, String> errors) {
        String error = errors.get(errors.firstKey());
        return "The configs of " + HistoryMessages.abbreviated(List.copyOf(errors.keySet())) + " are unknown: "
                + ("TOPIC_AUTHORIZATION_FAILED".equals(error)
                        ? "Muster's principal needs DESCRIBE_CONFIGS on internal topics."
                        : "the broker answers " + error + ".");
    }
}
