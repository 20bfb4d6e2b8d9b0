package io.muster.gateway.check;

import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.check.BrokerReport.Finding;
import io.muster.gateway.check.BrokerReport.Verdict;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.direct.BrokerLayout;
import io.muster.gateway.direct.LayoutPlan;
import io.muster.gateway.direct.LayoutReader;
import io.muster.gateway.upstream.UpstreamException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.requests.MetadataResponse;

/** Whether the brokers have the layout for direct records, and how they get it (ADR 32). It changes nothing. */
public record LayoutCheck(List<Finding> findings, LayoutPlan plan) {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int MAX_NAMED_TOPICS = 5;

    /** Follows a {@link BrokerCheck}, whose group has made the brokers create the offsets topic. */
    public static LayoutCheck run(UpstreamConfig config, LayoutPlan.Goal goal, String scratchName)
            throws CannotCheckException {
        try (BrokerClient client = new BrokerClient(config)) {
            BrokerLayout layout = new LayoutReader(client, goal.listener(), goal.protocols()).read();
            MetadataResponse all = UpstreamException.await(
                    client.brokers().askAny(new BrokerCalls(client, TIMEOUT_MILLIS)::allTopics));
            List<Integer> chosen = goal.coordinatorsIn(layout);
            return of(
                    layout,
                    goal,
                    all.data().topics().stream()
                            .filter(topic ->
                                    !topic.isInternal() && !topic.name().equals(scratchName))
                            .filter(topic -> topic.partitions().stream()
                                    .anyMatch(each -> !Collections.disjoint(each.replicaNodes(), chosen)))
                            .map(topic -> topic.name())
                            .sorted()
                            .toList());
        } catch (UpstreamException e) {
            throw new CannotCheckException("the layout cannot be read: " + e.getMessage());
        }
    }

    /** @param topics those that have replicas on coordinator brokers */
    private static LayoutCheck of(BrokerLayout layout, LayoutPlan.Goal goal, List<String> topics) {
        List<Finding> findings = new ArrayList<>();
        layout.unchecked()
                .forEach(reason -> findings.add(new Finding("layout", Verdict.PROBLEM, sentence(reason), "")));
        findings.addAll(verdicts(
                "listener",
                layout.listenerFaults(),
                layout,
                "Brokers %s advertise Muster on %s, and the others do not"
                        .formatted(
                                layout.coordinators().keySet(), goal.listener().name())));
        findings.addAll(verdicts(
                "offsets",
                layout.placementFaults(),
                layout,
                "All replicas of " + BrokerLayout.OFFSETS_TOPIC + " are on brokers that advertise Muster"));
        Optional<String> obstacle = LayoutPlan.obstacle(layout, goal);
        if (obstacle.isPresent()) {
            findings.add(new Finding("plan", Verdict.SKIPPED, obstacle.get(), ""));
            return new LayoutCheck(findings, LayoutPlan.NONE);
        }
        findings.add(records(layout, goal, topics));
        LayoutPlan plan = LayoutPlan.of(layout, goal);
        plan.risks(layout, goal).forEach(risk -> findings.add(new Finding("plan", Verdict.WARNING, risk, "")));
        if (!plan.equals(LayoutPlan.NONE)) {
            findings.add(new Finding(
                    "plan",
                    Verdict.WARNING,
                    "%s broker(s) need new settings, and %s partition(s) must move"
                            .formatted(plan.settings().size(), plan.replicas().size()),
                    "Take the steps below in their order, and run the check again."));
        }
        return new LayoutCheck(findings, plan);
    }

    private static List<Finding> verdicts(String check, List<String> faults, BrokerLayout layout, String otherwise) {
        Verdict verdict =
                layout.coordinators().isEmpty() && layout.unchecked().isEmpty() ? Verdict.TO_DO : Verdict.PROBLEM;
        return faults.isEmpty() && layout.unchecked().isEmpty()
                ? List.of(new Finding(check, Verdict.OK, otherwise, ""))
                : faults.stream()
                        .map(fault -> new Finding(check, verdict, sentence(fault), ""))
                        .toList();
    }

    private static Finding records(BrokerLayout layout, LayoutPlan.Goal goal, List<String> topics) {
        Set<Integer> others = new TreeSet<>(layout.live().keySet());
        goal.coordinatorsIn(layout).forEach(others::remove);
        if (others.isEmpty()) {
            return new Finding(
                    "records",
                    Verdict.WARNING,
                    "Every broker is a coordinator broker, so all records pass the gateways",
                    "This layout gains nothing. Add brokers, or use the gateways' ordinary ports.");
        }
        return topics.isEmpty()
                ? new Finding(
                        "records",
                        Verdict.OK,
                        "No topic that the principal may describe has a replica on a coordinator broker",
                        "")
                : new Finding(
                        "records",
                        Verdict.WARNING,
                        "%s topic(s) have replicas on coordinator brokers, whose records pass the gateways: %s%s"
                                .formatted(
                                        topics.size(),
                                        String.join(", ", topics.subList(0, Math.min(MAX_NAMED_TOPICS, topics.size()))),
                                        topics.size() > MAX_NAMED_TOPICS ? ", ..." : ""),
                        "Move them to the brokers " + others
                                + ". If those are too few for all replicas, move only the preferred leaders.");
    }

    private static String sentence(String fault) {
        return Character.toUpperCase(fault.charAt(0)) + fault.substring(1);
    }
}
