package io.muster.cluster.hosts;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** The values of all nodes' series at one time, with the labels and the series {@code up} that Prometheus adds. */
record NodeScrape(Map<String, String> values) {
    private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(?:\\{(.*)})? (\\S+)$");

    static NodeScrape of(Lab lab) throws IOException {
        Map<String, String> values = new HashMap<>();
        for (String node : lab.nodes()) {
            String page = lab.get(node, "/metrics");
            SAMPLE.matcher(page + "\nup " + (page.isEmpty() ? 0 : 1))
                    .results()
                    .forEach(sample -> values.put(
                            prefix(sample.group(1), node) + Objects.toString(sample.group(2), "") + "}",
                            sample.group(3)));
        }
        return new NodeScrape(values);
    }

    List<String> leaders() {
        return Lab.NODES.stream()
                .filter(node -> sum("muster_raft_is_leader", node, "shard=\"0\"") > 0)
                .toList();
    }

    double requests(String node, String api) {
        return sum("muster_gateway_requests_total", node, "api_key=\"" + api + "\"");
    }

    private double sum(String metric, String node, String label) {
        String prefix = prefix(metric, node);
        return values.entrySet().stream()
                .filter(each ->
                        each.getKey().startsWith(prefix) && each.getKey().contains(label))
                .mapToDouble(each -> Double.parseDouble(each.getValue()))
                .sum();
    }

    private static String prefix(String metric, String node) {
        return metric + "{job=\"muster\",instance=\"" + node + "\",";
    }
}
