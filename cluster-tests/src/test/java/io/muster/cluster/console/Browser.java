package io.muster.cluster.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.testing.Prerequisites;
import io.muster.testing.TestPorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A headless Chromium, driven through chromedriver's WebDriver protocol. It resolves no name, so it stays on this machine. Selenium
 * would land on the class path of the tests' nodes.
 */
final class Browser implements AutoCloseable {
    /** WebDriver's codes of the keys. */
    static final String TAB = "\uE004";

    static final String ENTER = "\uE007";

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Path OUTPUT = Path.of("target", "console");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process driver;
    private String url;

    /** Skips the test, loudly, if Chromium or its driver is missing. */
    Browser() throws IOException {
        Path chromium = program("CHROMIUM", "chromium", "chromium-browser", "google-chrome");
        Path chromedriver = program("CHROMEDRIVER", "chromedriver");
        int port = TestPorts.findOne();
        this.url = "http://127.0.0.1:" + port;
        this.driver = new ProcessBuilder(chromedriver.toString(), "--port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(Files.createDirectories(OUTPUT)
                        .resolve("chromedriver.log")
                        .toFile())
                .start();
        try {
            Awaitility.await("chromedriver")
                    .atMost(LIMIT)
                    .ignoreException(UncheckedIOException.class)
                    .until(() -> get("/status").path("ready").asBoolean());
            url += "/session/"
                    + post("/session", capabilities(chromium)).path("sessionId").asText();
        } catch (RuntimeException e) {
            kill();
            throw e;
        }
    }

    private static Path program(String variable, String... names) {
        Optional<Path> found = Optional.ofNullable(System.getenv(variable))
                .map(Path::of)
                .or(() -> Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .flatMap(directory -> Stream.of(names).map(name -> Path.of(directory, name)))
                        .filter(Files::isExecutable)
                        .findFirst());
        Prerequisites.require(found.isPresent(), names[0] + " is not on PATH, and " + variable + " is not set");
        return found.orElseThrow();
    }

    private static Object capabilities(Path chromium) {
        List<String> flags = new ArrayList<>(List.of(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--no-proxy-server",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--window-size=1280,1800"));
        if (System.getProperty("user.name").equals("root")) {
            flags.add("--no-sandbox");
        }
        return Map.of(
                "capabilities",
                Map.of(
                        "alwaysMatch",
                        Map.of(
                                "goog:chromeOptions", Map.of("binary", chromium.toString(), "args", flags),
                                "goog:loggingPrefs", Map.of("browser", "SEVERE"))));
    }

    void open(String page) {
        post("/url", Map.of("url", page));
    }

    /** Runs the body of a function in the page. */
    JsonNode run(String script, Object... arguments) {
        return post("/execute/sync", Map.of("script", script, "args", List.of(arguments)));
    }

    /** The text of each element that a CSS selector finds, with white space collapsed. */
    List<String> texts(String selector) {
        List<String> texts = new ArrayList<>();
        run("return [...document.querySelectorAll(arguments[0])].map(each => each.innerText)", selector)
                .forEach(each -> texts.add(each.asText().replaceAll("\\s+", " ").strip()));
        return texts;
    }

    String text(String selector) {
        return String.join(" ", texts(selector));
    }

    void focus(String selector) {
        run("document.querySelector(arguments[0]).focus()", selector);
    }

    /** Chooses an option of the list with this label. */
    void select(String label, String value) {
        run("""
                const list = document.querySelector(`select[aria-label="${arguments[0]}"]`);
                list.value = arguments[1];
                list.dispatchEvent(new Event('change'));
                """, label, value);
    }

    /** Presses keys, one after the other. */
    void press(String keys) {
        List<Map<String, String>> strokes = keys.chars()
                .mapToObj(Character::toString)
                .flatMap(key -> Stream.of("keyDown", "keyUp").map(type -> Map.of("type", type, "value", key)))
                .toList();
        post("/actions", Map.of("actions", List.of(Map.of("type", "key", "id", "keyboard", "actions", strokes))));
    }

    /** What a screen reader is given, as "role: name". */
    List<String> accessibilityTree() {
        List<String> nodes = new ArrayList<>();
        for (JsonNode node : devTools("Accessibility.getFullAXTree", Map.of()).path("nodes")) {
            if (!node.path("ignored").asBoolean()) {
                nodes.add(node.at("/role/value").asText() + ": "
                        + node.at("/name/value").asText());
            }
        }
        return nodes;
    }

    /** Acts as an operating system that is set to light or dark. */
    void prefer(String scheme) {
        devTools(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Acts as a screen that is this many pixels wide; 0 for the window's own width. */
    void resize(int width) {
        devTools(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 0, "deviceScaleFactor", 0, "mobile", false));
    }

    /** Script errors and violations of the content security policy since the last call; not failed requests. */
    List<String> errors() {
        List<String> errors = new ArrayList<>();
        for (JsonNode entry : post("/se/log", Map.of("type", "browser"))) {
            if (!entry.path("source").asText().equals("network")) {
                errors.add(entry.path("message").asText());
            }
        }
        return errors;
    }

    /** Leaves a picture of the whole page in target/console. */
    void screenshot(String name) throws IOException {
        JsonNode page = run("return {x: 0, y: 0, scale: 1, width: innerWidth, height: document.body.scrollHeight}");
        JsonNode picture = devTools("Page.captureScreenshot", Map.of("captureBeyondViewport", true, "clip", page));
        Files.write(
                OUTPUT.resolve(name + ".png"),
                Base64.getDecoder().decode(picture.path("data").asText()));
    }

    @Override
    public void close() {
        try {
            send(request("").DELETE());
        } finally {
            kill();
        }
    }

    private void kill() {
        driver.descendants().forEach(ProcessHandle::destroyForcibly);
        driver.destroyForcibly();
    }

    private JsonNode devTools(String command, Object parameters) {
        return post("/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
    }

    private JsonNode get(String path) {
        return send(request(path));
    }

    private JsonNode post(String path, Object body) {
        return send(request(path)
                .POST(HttpRequest.BodyPublishers.ofString(JSON.valueToTree(body).toString())));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url + path)).timeout(LIMIT);
    }

    private JsonNode send(HttpRequest.Builder request) {
        try {
            JsonNode value = JSON.readTree(http.send(request.build(), HttpResponse.BodyHandlers.ofString())
                            .body())
                    .path("value");
            if (value.has("error")) {
                throw new IllegalStateException(
                        "WebDriver: " + value.path("message").asText());
            }
            return value;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
