package io.muster.quickstart;

import io.muster.quickstart.QuickstartLayout.NodeLayout;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * What has passed all gateways since they started.
 *
 * @param metrics the nodes' {@code /metrics}, one after the other
 */
record GatewayCounters(String metrics) {
    private static final int TIMEOUT_MILLIS = 30_000;

    static GatewayCounters scrape(List<NodeLayout> nodes) throws QuickstartException {
        StringBuilder metrics = new StringBuilder();
        for (NodeLayout node : nodes) {
            URI uri = URI.create("http://" + QuickstartLayout.HOST + ":" + DirectPorts.metrics(node) + "/metrics");
            try {
                URLConnection connection = uri.toURL().openConnection(Proxy.NO_PROXY);
                connection.setReadTimeout(TIMEOUT_MILLIS);
                try (InputStream page = connection.getInputStream()) {
                    metrics.append(new String(page.readAllBytes(), StandardCharsets.UTF_8));
                }
            } catch (IOException e) {
                throw new QuickstartException(uri + " cannot be read: " + e.getMessage(), e);
            }
        }
        return new GatewayCounters(metrics.toString());
    }

    long requests(String apiKey) {
        return sum("muster_gateway_requests_total{api_key=\"" + apiKey + "\"");
    }

    long recordBytes(int brokerId) {
        return sum("muster_gateway_record_bytes_total{broker=\"" + brokerId + "\"");
    }

    boolean showsGroupTraffic() {
        return requests("CONSUMER_GROUP_HEARTBEAT") > 0 && requests("OFFSET_COMMIT") > 0;
    }

    boolean showsRecords() {
        return requests("PRODUCE") > 0 || requests("FETCH") > 0 || recordBytes(QuickstartKafka.SECOND_BROKER_ID) > 0;
    }

    private long sum(String prefix) {
        return metrics.lines()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
