package io.muster.cluster.compatibility;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A node's HTTP routes, the checks of its readiness, and its metrics with their labels. */
final class HttpSurface {
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    /** Their values depend on the traffic. */
    private static final Set<String> OPEN_LABELS = Set.of("api_key", "error", "group", "reason");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Surface surface;

    HttpSurface(Surface surface) {
        this.surface = surface;
    }

    void addMonitoring(int port) throws Exception {
        get(port, "/livez").close();
        get(port, "/readyz?exclude=quorum").close();
        try (Stream<String> checks = get(port, "/readyz")) {
            checks.forEach(check -> surface.add("route /readyz", check));
        }
        addMetrics(port, "muster_");
    }

    void addMetrics(int port, String prefix) throws Exception {
        try (Stream<String> lines = get(port, "/metrics")) {
            lines.filter(line -> line.contains(prefix)).forEach(this::addMetric);
        }
    }

    void addConsole(int port, String group) throws Exception {
        for (String path : List.of("/", "/api/nodes", "/api/groups")) {
            get(port, path).close();
        }
        for (String path : List.of("/api/lag", "/api/explanation", "/api/events")) {
            get(port, path + "?group=" + group).close();
        }
    }

    private void addMetric(String line) {
        if (line.startsWith("# TYPE muster_")) {
            surface.add("metric " + line.split(" ")[2], line.split(" ")[3]);
        } else if (line.startsWith("muster_")) {
            String subject = "metric " + line.split("[{ ]")[0];
            surface.add(subject, "series");
            LABEL.matcher(line)
                    .results()
                    .forEach(label -> surface.add(
                            subject,
                            isOpen(subject, label.group(1)) ? label.group(1) : label.group(1) + "=" + label.group(2)));
        }
    }

    /** A group's state is that of its last sample. */
    private static boolean isOpen(String subject, String label) {
        return OPEN_LABELS.contains(label) || (subject.equals("metric muster_group_state") && label.equals("state"));
    }

    /** Notes the status and the type, and returns the lines of the body. */
    private Stream<String> get(int port, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(NodeSurface.LIMIT)
                .build();
        HttpResponse<Stream<String>> response = http.send(request, HttpResponse.BodyHandlers.ofLines());
        surface.add("route " + path, "" + response.statusCode());
        surface.add(
                "route " + path,
                response.headers().firstValue("Content-Type").orElse("").split(";")[0]);
        return response.body();
    }
}
