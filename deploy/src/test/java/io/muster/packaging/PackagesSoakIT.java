package io.muster.packaging;

import static io.muster.packaging.Built.files;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.cli.CommandRun;
import io.muster.testing.Prerequisites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of the packages that take long, or need programs that only {@code .ci/soak packages} installs. */
@Tag("soak")
class PackagesSoakIT {
    @Test
    void sbom_listsTheShippedJars_withTheirOriginLicenseAndHash() throws Exception {
        JsonNode sbom = new ObjectMapper().readTree(Built.SBOM.toFile());
        List<Path> jars = files("lib/*");
        jars.addAll(files("lib-quickstart/*"));
        List<String> shipped = new ArrayList<>();
        for (Path jar : jars) {
            // That jar is the SBOM's subject, and not one of its components.
            if (!jar.endsWith("deploy-" + Built.VERSION + ".jar")) {
                shipped.add(HexFormat.of()
                        .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar))));
            }
        }

        assertThat(sbom.at("/metadata/component/purl").asText()).contains("io.muster/deploy@" + Built.VERSION);
        assertThat(sbom.at("/metadata/timestamp").isMissingNode()).isTrue();
        assertThat(sbom.get("components").findParents("alg"))
                .filteredOn(hash -> hash.get("alg").asText().equals("SHA-256"))
                .map(hash -> hash.get("content").asText())
                .containsExactlyInAnyOrderElementsOf(shipped);
        assertThat(sbom.get("components")).hasSameSizeAs(shipped).allSatisfy(component -> {
            assertThat(component.get("purl").asText()).startsWith("pkg:maven/");
            assertThat(component.get("licenses")).isNotEmpty();
        });
    }

    @Test
    void debianPackage_hasNoErrorByLintian() throws Exception {
        Programs.run("lintian", "--fail-on", "error", Built.DEB).assertSucceeded();
    }

    @Test
    void workflow_passesActionlint() throws Exception {
        Programs.run("actionlint", "../.github/workflows/ci.yml").assertSucceeded();
    }

    @Test
    void image_builds_andTheComposeExampleServes_alsoAfterARestart(@TempDir Path scratch) throws Exception {
        Prerequisites.require(System.getenv("CONTAINER_BASE") != null, "the container needs .ci/soak packages");

        CommandRun run = Programs.run("bash", "src/test/resources/packaging/compose.sh", scratch, Built.DISTRIBUTION);

        run.assertSucceeded();
        assertThat(Matches.of("(?m)^(record-\\d+)$", run.output()))
                .as("the group goes on at its committed offset: %s", run.output())
                .containsExactly("record-1", "record-2", "record-3", "record-4");
        assertThat(run.output()).contains("LEADER", "compose-readers", "<title>");
    }
}
