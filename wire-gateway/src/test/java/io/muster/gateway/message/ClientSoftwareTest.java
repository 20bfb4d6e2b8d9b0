package io.muster.gateway.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientSoftwareTest {
    private static final Path ADR = Path.of("../docs/adr/0011-proxy.md");
    private static final Pattern QUOTED = Pattern.compile("`(\\w+)`");

    /** The words of the ADR. */
    private static final Map<String, Set<ClientSoftware>> NAMED = Map.of(
            "Java", Set.of(ClientSoftware.OLD_JAVA, ClientSoftware.JAVA),
            "Java from 4.1", Set.of(ClientSoftware.JAVA),
            "franz-go", Set.of(ClientSoftware.OLD_FRANZ_GO, ClientSoftware.FRANZ_GO),
            "franz-go from 1.20.7", Set.of(ClientSoftware.FRANZ_GO),
            "librdkafka", Set.of(ClientSoftware.LIBRDKAFKA));

    @ParameterizedTest
    @CsvSource({
        "apache-kafka-java, 3.9.2,                            OLD_JAVA",
        "apache-kafka-java, 4.0.11,                           OLD_JAVA",
        "apache-kafka-java, 4.1.0-SNAPSHOT,                   OLD_JAVA",
        "apache-kafka-java, 4.1.0,                            JAVA",
        "apache-kafka-java, 4.1.0.redhat-00001,               JAVA",
        "apache-kafka-java, 4.10.0-SNAPSHOT,                  JAVA",
        "apache-kafka-java, 7.9.1-ccs,                        OLD_JAVA",
        "apache-kafka-java, 8.0.2-ce,                         OLD_JAVA",
        "apache-kafka-java, 8.1.0-ccs,                        JAVA",
        "apache-kafka-java, unknown,                          OLD_JAVA",
        "apache-kafka-java, 99999999999.0.0,                  OLD_JAVA",
        "kgo,               v1.19.5,                          OLD_FRANZ_GO",
        "kgo,               v1.20.6,                          OLD_FRANZ_GO",
        "kgo,               v1.20.7-0.20260101000000-abcdef0, OLD_FRANZ_GO",
        "kgo,               v1.20.7,                          FRANZ_GO",
        "kgo,               v1.21.0,                          FRANZ_GO",
        "kgo,               unknown,                          OLD_FRANZ_GO",
        "librdkafka,        2.14.0,                           LIBRDKAFKA",
        "sarama,            v9.0.0,                           OTHER"
    })
    void software_isFoundByNameAndVersion(String name, String version, ClientSoftware expected) {
        assertThat(ClientSoftware.of(name, version, (short) 3)).isEqualTo(expected);
    }

    @Test
    void madeUpAnswers_ofTheAdr_goToTheClientsThatHaveTheirTraits() throws IOException {
        Set<ClientTrait> mentioned = EnumSet.noneOf(ClientTrait.class);
        for (List<String> row : madeUpAnswers()) {
            List<ClientTrait> traits = QUOTED.matcher(row.get(4))
                    .results()
                    .map(found -> ClientTrait.valueOf(found.group(1)))
                    .toList();
            mentioned.addAll(traits);
            if (traits.isEmpty()) {
                assertThat(row.get(3)).as(row.get(1)).startsWith("every client");
            } else {
                assertThat(named(row.get(3)))
                        .as(row.get(1))
                        .containsExactlyInAnyOrderElementsOf(Stream.of(ClientSoftware.values())
                                .filter(software -> traits.stream().anyMatch(software::has))
                                .toList());
            }
        }
        assertThat(mentioned).containsExactly(ClientTrait.values());
    }

    /** A cell lists its clients first, and may go on after a semicolon. */
    private static List<ClientSoftware> named(String cell) {
        List<ClientSoftware> clients = new ArrayList<>();
        for (String name : cell.split(";", -1)[0].split(", ", -1)) {
            assertThat(NAMED).containsKey(name);
            clients.addAll(NAMED.get(name));
        }
        return clients;
    }

    private static List<List<String>> madeUpAnswers() throws IOException {
        return Files.readAllLines(ADR).stream()
                .dropWhile(line -> !line.startsWith("| Answer |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> Stream.of(line.split("\\|", -1)).map(String::trim).toList())
                .toList();
    }
}
