package io.muster.admin.finding;

import io.muster.admin.facts.FindingKind;
import io.muster.admin.report.TopicDrift;
import io.muster.admin.report.TopicDrift.Difference;
import io.muster.core.limit.ClientText;
import io.muster.core.state.HistoryMessages;
import io.muster.rpc.proto.AdminWire.Finding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reports internal topics whose settings differ from the topology's. Topics with the same difference share one finding. */
public final class DriftFindings {
    private static final int MAX_FINDINGS = 10;
    private static final int MAX_VALUE_LENGTH = 200;

    private DriftFindings() {}

    public static List<Finding.Builder> of(TopicDrift drift) {
        Map<List<String>, List<Difference>> alike = drift.differences().stream()
                .collect(Collectors.groupingBy(
                        each -> List.of(each.config(), each.wanted(), each.actual()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return alike.values().stream()
                .limit(MAX_FINDINGS)
                .map(DriftFindings::finding)
                .toList();
    }

    private static Finding.Builder finding(List<Difference> alike) {
        Difference first = alike.get(0);
        String topics = HistoryMessages.abbreviated(
                alike.stream().map(Difference::topic).toList());
        String tool = first.config().equals(TopicDrift.REPLICATION_FACTOR)
                ? "kafka-reassign-partitions.sh"
                : "kafka-configs.sh";
        return FindingKind.TOPIC_CONFIG_DRIFT
                .warning("The topology asks for " + first.config() + "=" + shortened(first.wanted()) + ", but " + topics
                        + (alike.size() == 1 ? " has " : " have ") + shortened(first.actual()) + ".")
                .setAdvice("Muster never alters an existing topic. Change the topic with " + tool
                        + ", or change the application.");
    }

    private static String shortened(String value) {
        return value.isEmpty() ? "an empty value" : ClientText.truncate(value, MAX_VALUE_LENGTH);
    }
}
