package io.muster.core.state;

import io.muster.core.assignor.task.TaskAssignors;
import io.muster.core.collection.SafeCopies;
import io.muster.core.limit.ClientLimit;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupType;
import io.muster.core.value.config.ConfigChoice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** One entry in the table of {@link GroupConfigs}. */
public record GroupConfigDefinition(String name, Shown shown, ValueType type, OnNode<?> byDefault, Check check) {
    /** When DescribeConfigs lists a config. Kafka lists its internal ones only if they are set. */
    public enum Shown {
        ALWAYS,
        IF_SET,
        IF_SET_ON_GROUP_OR_NODE
    }

    /** The types of values, as Kafka names them. */
    public enum ValueType {
        INT,
        LONG,
        BOOLEAN,
        STRING,
        LIST
    }

    /** A default or a range, which may depend on the node's configuration. */
    public interface OnNode<T> {
        T on(CoordinatorConfig node, GroupType type);
    }

    /** Gives Kafka's error message for an invalid value. */
    public interface Check {
        Optional<String> validate(GroupConfigDefinition config, String value, CoordinatorConfig node);
    }

    /** The type of the groups on which it has an effect. */
    public GroupType groupType() {
        return name.startsWith("consumer.") ? GroupType.CONSUMER : GroupType.STREAMS;
    }

    private Optional<String> invalid(String value, String why) {
        return Optional.of("Invalid value " + value + " for configuration " + name + ": " + why);
    }

    /** Gives a config its type, its default and Kafka's check of that type. Each method adds it to the table, and returns its name. */
    record Builder(Map<String, GroupConfigDefinition> table, String name, Shown shown) {
        /** The numbers that a config accepts, and Kafka's message for the others. */
        record Range(LongPredicate accepts, String message) {
            static Range of(int min, int max) {
                return new Range(
                        number -> number >= min && number <= max,
                        " must be in the range " + min + " to " + max + " inclusive.");
            }

            static Range atLeast(int min) {
                return new Range(number -> number >= min, " must be greater than or equal to " + min);
            }

            static Range atMost(int max) {
                return new Range(number -> number <= max, " must be less than or equal to " + max);
            }

            Range orOff() {
                return new Range(accepts.or(number -> number == 0), message + " 0 turns it off.");
            }
        }

        String number(ValueType kind, OnNode<Number> byDefault, int lowest) {
            return number(kind, byDefault, lowest, (node, type) -> Range.atLeast(lowest));
        }

        /** @param lowest the lowest value that Kafka's definition of the config allows, whatever the brokers' bounds */
        String number(ValueType kind, OnNode<Number> byDefault, int lowest, OnNode<Range> bounds) {
            return add(kind, byDefault, (config, value, node) -> {
                long number;
                try {
                    number = kind == ValueType.LONG ? Long.parseLong(value.trim()) : Integer.parseInt(value.trim());
                } catch (NumberFormatException e) {
                    return config.invalid(value, "Not a number of type " + kind);
                }
                if (number < lowest) {
                    return config.invalid(String.valueOf(number), "Value must be at least " + lowest);
                }
                Range range = bounds.on(node, config.groupType());
                return range.accepts().test(number) ? Optional.empty() : Optional.of(config.name() + range.message());
            });
        }

        String flag(OnNode<Boolean> byDefault) {
            Check check = (config, value, node) -> value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false")
                    ? Optional.empty()
                    : config.invalid(value, "Expected value to be either true or false");
            return add(ValueType.BOOLEAN, byDefault, check);
        }

        String choice(ConfigChoice[] all, OnNode<ConfigChoice> byDefault) {
            List<String> choices = ConfigChoice.configValues(all);
            Check check = (config, value, node) -> choices.stream().anyMatch(value.trim()::equalsIgnoreCase)
                    ? Optional.empty()
                    : config.invalid(value, "String must be one of (case insensitive): " + String.join(", ", choices));
            return add(
                    ValueType.STRING, (node, type) -> byDefault.on(node, type).configValue(), check);
        }

        /** Unless assignors are configured, the error message lists only Kafka's own. */
        String taskAssignor(OnNode<String> byDefault) {
            return add(ValueType.STRING, byDefault, (config, value, node) -> {
                List<String> names = TaskAssignors.of(node).names();
                List<String> listed = node.onlyStreams().assignors().isEmpty() ? names.subList(0, 1) : names;
                return TaskAssignors.of(node).offers(value.trim())
                        ? Optional.empty()
                        : Optional.of(GroupConfigUpdates.unknownAssignor(value.trim(), listed));
            });
        }

        String tagKeys(OnNode<String> byDefault) {
            return add(ValueType.LIST, byDefault, (config, value, node) -> {
                List<String> tags = value.isBlank()
                        ? List.of()
                        : Stream.of(value.split(",", -1)).map(String::trim).toList();
                if (SafeCopies.setOf(tags).size() != tags.size()) {
                    return Optional.of(config.name() + " must not contain duplicate tag keys.");
                }
                return tags.contains("")
                        ? Optional.of("Configuration '" + config.name() + "' values must not be empty.")
                        : ClientLimit.RACK_AWARE_TAGS.refusal(tags.size());
            });
        }

        String add(ValueType kind, OnNode<?> byDefault, Check check) {
            table.put(name, new GroupConfigDefinition(name, shown, kind, byDefault, check));
            return name;
        }
    }
}
