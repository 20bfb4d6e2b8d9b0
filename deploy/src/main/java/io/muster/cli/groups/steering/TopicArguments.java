package io.muster.cli.groups.steering;

import io.muster.cli.client.AdminOptions;
import io.muster.core.limit.ClientLimit;
import io.muster.rpc.proto.AdminWire.PartitionScope;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the values of {@code --topic}: {@code orders} or {@code orders:0,1} as in Kafka's tools, and ranges as in {@code orders:4-7}. */
final class TopicArguments {
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,9})(?:-([0-9]{1,9}))?");

    private TopicArguments() {}

    /** No value stands for all that the group reads. */
    static PartitionScope parse(@Nullable List<String> values, AdminOptions options) {
        if (values == null || values.isEmpty()) {
            return PartitionScope.newBuilder().setAll(true).build();
        }
        PartitionScope.Builder scope = PartitionScope.newBuilder();
        long named = 0;
        for (String value : values) {
            String[] topicAndRanges = value.split(":", 2);
            if (topicAndRanges[0].isEmpty() || topicAndRanges[0].contains(",")) {
                throw malformed(value, options);
            }
            if (topicAndRanges.length == 1) {
                scope.addTopics(value);
                continue;
            }
            for (String text : topicAndRanges[1].split(",", -1)) {
                Range range = Range.parse(text).orElseThrow(() -> malformed(value, options));
                named += range.last() - range.first() + 1;
                ClientLimit.PAUSED_NAMES.refusal(named).ifPresent(tooMany -> {
                    throw options.usageError("--topic names too many partitions; name whole topics instead");
                });
                scope.addPartitionsBuilder().setTopic(topicAndRanges[0]).addAllPartitions(range.numbers());
            }
        }
        return scope.build();
    }

    private static RuntimeException malformed(String value, AdminOptions options) {
        return options.usageError(
                "--topic must be one topic, or some of its partitions as in orders:0,4-7, but is '" + value + "'");
    }

    private record Range(int first, int last) {
        static Optional<Range> parse(String text) {
            Matcher numbers = RANGE.matcher(text);
            if (!numbers.matches()) {
                return Optional.empty();
            }
            int first = Integer.parseInt(numbers.group(1));
            int last = numbers.group(2) == null ? first : Integer.parseInt(numbers.group(2));
            return first <= last ? Optional.of(new Range(first, last)) : Optional.empty();
        }

        List<Integer> numbers() {
            return IntStream.rangeClosed(first, last).boxed().toList();
        }
    }
}
