package io.muster.admin.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.TextNode;
import io.muster.admin.check.ProcessorGraph.Node;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.TopicNameExtractor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads what Kafka Streams itself prints, after other programs have carried it. */
class DescriptionParserTest {
    private static final BuiltTopology BUILT = BuiltTopology.of(application(), false);
    private static final String TEXT = BUILT.text();

    /** Each can be put around any other. */
    private static final Map<String, UnaryOperator<String>> CARRIERS = new TreeMap<>(Map.ofEntries(
            Map.entry("CRLF", text -> text.replace("\n", "\r\n")),
            Map.entry("JSON", text -> "{\"message\":" + json("Built " + text) + ",\"level\":\"INFO\"}\n"),
            Map.entry("JSON of Go", text -> json(text).replace(">", "\\u003e").replace("&", "\\u0026")),
            Map.entry("JSON by line", eachLine(line -> "{\"msg\": " + json(line) + ", \"pod\": \"a\"}\n")),
            Map.entry("logfmt", eachLine(line -> "level=info msg=" + json(line) + " app=a\n")),
            Map.entry("Compose", eachLine(line -> "\u001b[36mapp-1  |\u001b[0m " + line + "\u001b[m\n")),
            Map.entry("kubectl", eachLine(line -> "[pod/a/app] 2026-01-01T00:00:00Z " + line + "\n")),
            Map.entry("CRI", eachLine(DescriptionParserTest::cri)),
            Map.entry("Docker", eachLine(DescriptionParserTest::docker)),
            Map.entry("Java", eachLine(line -> "    + " + json(line + "\n") + "\n")),
            Map.entry("HTML", text -> "<pre>" + html(text).replace("\n", "<br>") + "</pre>")));

    @Test
    void text_inAnyTwoCarriers_isTheSameGraph() {
        ProcessorGraph expected = DescriptionParser.parse(TEXT);
        CARRIERS.forEach((inner, first) -> CARRIERS.forEach((outer, second) -> {
            String carried = second.apply(first.apply(TEXT));
            assertThat(read(carried)).as("%s in %s", inner, outer).isEqualTo(expected);
        }));
    }

    @Test
    void text_inOtherForms_isTheSameGraph() {
        for (String saved : List.of(
                json(json(json(json(json(TEXT))))),
                TEXT.replaceAll("\\s+", " "),
                TEXT.replace(", ", ",\n        "),
                TEXT.replace("\n", "#012"),
                "INFO Topology: " + TEXT,
                TEXT.replace("\n", " [trace=1]\n"),
                TEXT.replaceAll("[-<>\\[\\]()]", "\\\\$0").replace(' ', '\u00A0'),
                new String(TEXT.getBytes(StandardCharsets.UTF_16LE), StandardCharsets.UTF_8),
                TEXT + "Sub-topology: 1 counts, and Sub-topology: 2 writes.",
                TEXT.replace("Topologies:", "").repeat(2),
                TEXT.replace("[rates])\n      --> KTABLE", "rates)\n      --> KTABLE"),
                TEXT.replace("Sub-topology: 0 for", "Sub-topology: 2 for"),
                TEXT.replaceAll(" \\(topics: \\[(.*)\\]", "(topics: $1").replaceAll("\n +(?=-->|<--)", " "))) {
            assertThat(read(saved)).as(saved).isEqualTo(DescriptionParser.parse(TEXT));
        }
    }

    @Test
    void names_ofAnyShape_keepTheirEdges() {
        List<String> shapes = List.of(
                "a",
                "b",
                "a (2)",
                "a b",
                "x --> y",
                "x <-- y",
                "f(x)",
                "[0]",
                "say \"hi\"",
                "Sink: s",
                "é,ü",
                "C:\\new",
                "validate, then enrich");
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<String> names = new ArrayList<>(shapes);
            names.add(seed % 2 == 0 ? "a, b" : "none");
            Collections.shuffle(names, random);
            Topology topology = new Topology().addSource(names.get(0), "in");
            Map<String, Set<String>> successors = new TreeMap<>();
            names.forEach(name -> successors.put(name, new HashSet<>()));
            for (int index = 1; index < names.size(); index++) {
                String name = names.get(index);
                String[] parents =
                        random.ints(2, 0, index).distinct().mapToObj(names::get).toArray(String[]::new);
                topology.addProcessor(name, idle(), parents);
                Stream.of(parents).forEach(parent -> successors.get(parent).add(name));
            }
            String text = topology.describe().toString();

            for (String saved : List.of(text, json(json(text)))) {
                Object read = read(saved);
                assertThat(read).as(text).isInstanceOf(ProcessorGraph.class);
                for (Node node : ((ProcessorGraph) read).nodes()) {
                    assertThat(Set.copyOf(node.successors())).as(text).isEqualTo(successors.get(node.name()));
                }
            }
        }
    }

    @Test
    void globalStores_areTheSameInTheTextAndThePush() {
        assertThat(BUILT.graph().globalStores())
                .isEqualTo(PushedDescriptionCodec.decode(BUILT.pushed())
                        .orElseThrow()
                        .globalStores())
                .isEqualTo(Map.of("latest", "rates"));
    }

    /** Only a cut after a subtopology that feeds no other cannot be seen. */
    @Test
    void text_thatLacksItsEndOrALine_isIncomplete() {
        int afterGlobalStore = TEXT.indexOf("  Sub-topology: 1");
        for (int length = TEXT.indexOf("Sub") + 1; length < TEXT.strip().length(); length++) {
            String start = TEXT.substring(0, length);
            if (!start.strip().equals(TEXT.substring(0, afterGlobalStore).strip())) {
                assertThat(read(start)).as(start).asString().startsWith("The topology is");
            }
        }
        List<String> lines = TEXT.lines().filter(line -> !line.isBlank()).toList();
        for (int lost = 1; lost < lines.size(); lost++) {
            List<String> rest = new ArrayList<>(lines);
            String line = rest.remove(lost);
            if (!line.contains("Sub-topology")) {
                assertThat(read(String.join("\n", rest))).as(line).asString().startsWith("The topology is");
            }
        }
        assertThat(read(TEXT.substring(afterGlobalStore))).asString().contains("subtopology 0 is missing");
        assertThat(read(TEXT + TEXT.substring(0, 40))).asString().contains("incomplete");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders-.*", "[a-z]+-[0-9]", "(a|[b])", "\\w+\\.\\d", "[a]|[b]"})
    void pattern_isNamedAsTheCause(String pattern) {
        StreamsBuilder dsl = new StreamsBuilder();
        dsl.stream(Pattern.compile(pattern)).to("out");

        assertThatThrownBy(() -> DescriptionParser.parse(dsl.build().describe().toString()))
                .hasMessageContaining("reads by pattern");
    }

    @Test
    void ownSink_thatIsNamedLikeThatOfARepartition_needsNoReader() {
        Topology topology = new Topology()
                .addSource("source", "in")
                .addSink("orders-repartition-sink", "orders-repartition", "source");

        assertThat(DescriptionParser.parse(topology.describe().toString()).all(Node::writes))
                .containsExactly("orders-repartition");
    }

    @Test
    void sinkWithoutATopic_asKafkasToolPrintsIt_writesNoTopicNamedNull() {
        String text = TEXT.replaceFirst("\\(extractor class: .*\\)", "(topic: null)");

        assertThat(text).isNotEqualTo(TEXT);
        assertThat(DescriptionParser.parse(text)).isEqualTo(DescriptionParser.parse(TEXT));
    }

    @Test
    void namedTopology_putsItsNameBeforeItsInternalTopics() {
        ProcessorGraph graph = DescriptionParser.parse(TEXT.replace("Topologies:", "Topology: billing:"));

        assertThat(graph.all(Node::stores)).containsExactly("billing-counts");
        assertThat(graph.all(Node::reads)).containsExactly("billing-counts-repartition", "in", "more");
    }

    /** The graph, or the message of the refusal. */
    private static Object read(String text) {
        try {
            return DescriptionParser.parse(text);
        } catch (IllegalArgumentException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static StreamsBuilder application() {
        StreamsBuilder dsl = new StreamsBuilder();
        dsl.globalTable("rates", Materialized.as("latest"));
        var counts = dsl.<String, String>stream(List.of("in", "more"))
                .groupBy((key, value) -> value)
                .count(Materialized.as("counts"))
                .toStream();
        counts.to("out");
        TopicNameExtractor<String, Long> byKey = (key, value, context) -> key;
        counts.to(byKey);
        return dsl;
    }

    private static ProcessorSupplier<Object, Object, Object, Object> idle() {
        return () -> new Processor<>() {
            @Override
            public void process(Record<Object, Object> record) {}
        };
    }

    private static UnaryOperator<String> eachLine(UnaryOperator<String> wrap) {
        return text -> text.lines().map(wrap).collect(Collectors.joining());
    }

    private static String json(String text) {
        return new TextNode(text).toString();
    }

    private static String html(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&#34;");
    }

    private static String cri(String line) {
        return line.length() <= 200
                ? "2026-01-01T00:00:00Z stdout F " + line + "\n"
                : "2026-01-01T00:00:00Z stdout P " + line.substring(0, 200) + "\n" + cri(line.substring(200));
    }

    private static String docker(String line) {
        String part = line.length() <= 200 ? line + "\n" : line.substring(0, 200);
        return "{\"log\":" + json(part) + ",\"stream\":\"stdout\",\"time\":\"2026-01-01T00:00:00Z\"}\n"
                + (line.length() <= 200 ? "" : docker(line.substring(200)));
    }
}
