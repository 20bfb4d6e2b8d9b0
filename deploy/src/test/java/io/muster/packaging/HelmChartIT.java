package io.muster.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.openshift.api.model.monitoring.v1.PrometheusRule;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import io.muster.cli.CommandRun;
import io.muster.cli.Main;
import io.muster.gateway.config.GatewayLocation;
import io.muster.server.config.MusterConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Helm renders the packaged chart. Fabric8's classes, generated from Kubernetes' schemas, and Muster's parser read the result. */
@Tag("full")
class HelmChartIT {
    private static final String LEAST = "tlsSecret=tls,config.upstream.bootstrapServers={kafka:9092}";
    private static final String MOST = "src/test/resources/packaging/helm-values.yaml";
    private static final YAMLMapper STRICT = YAMLMapper.builder()
            .annotationIntrospector(new NoUnknownFields())
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .build();

    @TempDir
    Path scratch;

    @Test
    void leastValues_giveThreeNodesThatFindEachOther() throws Exception {
        List<JsonNode> chart = render("prod", "--set", LEAST);

        assertThat(chart).hasSize(4);
        StatefulSet set = read(chart, StatefulSet.class);
        PodTemplateSpec pod = set.getSpec().getTemplate();
        Service service = read(chart, Service.class);
        assertThat(set.getSpec().getServiceName())
                .isEqualTo(service.getMetadata().getName());
        assertThat(service.getSpec().getPublishNotReadyAddresses()).isTrue();
        assertThat(pod.getMetadata().getLabels())
                .containsAllEntriesOf(service.getSpec().getSelector())
                .containsAllEntriesOf(set.getSpec().getSelector().getMatchLabels())
                .containsAllEntriesOf(read(chart, PodDisruptionBudget.class)
                        .getSpec()
                        .getSelector()
                        .getMatchLabels());
        Container container = pod.getSpec().getContainers().get(0);
        assertThat(container.getImage()).isEqualTo("muster:" + Built.VERSION);
        assertThat(container.getReadinessProbe().getHttpGet().getPath()).isEqualTo("/readyz?exclude=outage");
        new CommandLine(Main.class).parseArgs(container.getArgs().toArray(String[]::new));

        Map<String, String> files = read(chart, Secret.class).getStringData();
        assertThat(files).containsOnlyKeys("prod-muster-0.yaml", "prod-muster-1.yaml", "prod-muster-2.yaml");
        MusterConfig config = NodeFiles.parse(files.get("prod-muster-1.yaml"), scratch);
        String host = "prod-muster-1.prod-muster.kafka.svc.cluster.local";
        assertThat(config.cluster().name()).isEqualTo("prod");
        assertThat(config.node().id()).isEqualTo("prod-muster-1");
        assertThat(config.cluster().nodes().get(1).raft().host()).isEqualTo(host);
        assertThat(config.gateway().location().host()).isEqualTo(host);
        assertThat(config.monitoring().address().orElseThrow().getPort()).isEqualTo(9190);
    }

    @Test
    void allValues_reachTheirPlaces() throws Exception {
        Programs.run("helm", "lint", "--strict", Built.CHART, "--values", MOST).assertSucceeded();
        List<JsonNode> chart = render("muster", "--values", MOST);

        assertThat(read(chart, StatefulSet.class).getSpec().getReplicas()).isEqualTo(5);
        assertThat(read(chart, StatefulSet.class)
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getEnv())
                .anyMatch(variable -> variable.getName().equals("KAFKA_PASSWORD"));
        assertThat(read(chart, StatefulSet.class)
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getInitContainers())
                .extracting(Container::getName)
                .containsExactly("prepare", "login");
        assertThat(read(chart, Service.class).getMetadata().getLabels())
                .containsAllEntriesOf(read(chart, ServiceMonitor.class)
                        .getSpec()
                        .getSelector()
                        .getMatchLabels());
        assertThat(read(chart, PrometheusRule.class).getSpec().getGroups()).isNotEmpty();
        MusterConfig config =
                NodeFiles.parse(read(chart, Secret.class).getStringData().get("muster-4.yaml"), scratch);
        assertThat(config.cluster().name()).isEqualTo("orders");
        assertThat(config.cluster().nodes()).hasSize(5);
        assertThat(config.gateway().location().host()).isEqualTo("muster-4.example.com");
        assertThat(config.gateway().limits().requestBytes()).isEqualTo(10_485_760);
    }

    @Test
    void bootstrapPortAndRacks_reachTheServiceAndThePods() throws Exception {
        List<JsonNode> chart = render("muster", "--set", LEAST + ",racks={a,b,3},config.gateway.basePort=29092");

        GatewayLocation location = NodeFiles.parse(
                        read(chart, Secret.class).getStringData().get("muster-2.yaml"), scratch)
                .gateway()
                .location();
        assertThat(location.rack()).isEqualTo("3");
        assertThat(read(chart, Service.class).getSpec().getPorts())
                .anyMatch(port ->
                        port.getPort() == location.bootstrap().orElseThrow().port());
        helm("muster", "--set", LEAST + ",racks={a}").assertFailed(1, "one entry for each");
    }

    @Test
    void newKeys_goWithThePods_andLeaveTheSecretAsItWas() throws Exception {
        String values = LEAST + ",config.gateway.allowPlaintext=true,config.gateway.hostAcls=ignore";

        assertThat(read(render("muster", "--set", values), Secret.class))
                .isEqualTo(read(render("muster", "--set", LEAST), Secret.class));
        assertThat(pod(values).getContainers().get(0).getEnv())
                .contains(new EnvVar("MUSTER_NEW_KEYS", "gateway.allowPlaintext=true gateway.hostAcls=ignore", null));
    }

    @Test
    void brokersWithTls_needTlsOrConsent_beforeAPodIsReplaced() throws Exception {
        String values = LEAST + ",config.upstream.properties.security\\.protocol=SASL_SSL";

        helm("muster", "--set", values).assertFailed(1, "config.gateway.allowPlaintext=true");
        for (String key :
                List.of("allowPlaintext=false", "advertisedHost=localhost,config.gateway.listenHost=0.0.0.0")) {
            helm("muster", "--set", values + ",config.gateway." + key)
                    .assertFailed(1, "config.gateway.allowPlaintext=true");
        }
        for (String key : List.of("allowPlaintext=true", "tls.keyStoreFile=/a.p12", "advertisedHost=localhost")) {
            helm("muster", "--set", values + ",config.gateway." + key).assertSucceeded();
        }
    }

    @Test
    void nodes_shareAMachine_onlyWhenAsked() throws Exception {
        String trial = ",shareMachines=true,heap=512m,resources.requests.cpu=200m,resources.requests.memory=512Mi";

        assertThat(pod(LEAST).getAffinity().getPodAntiAffinity().getRequiredDuringSchedulingIgnoredDuringExecution())
                .hasSize(1);
        assertThat(pod(LEAST + trial).getAffinity().getPodAntiAffinity()).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "heap=512m|2Gi|2Gi",
                "heap=1g|2Gi|2Gi",
                "heap=2g|2Gi|3584Mi",
                "heap=2g,resources.requests.memory=auto|3584Mi|3584Mi",
                "heap=3GiB,resources.requests.memory=auto|5Gi|5Gi",
                "heap=2g,resources.requests.memory=auto,resources.limits.memory=2.5Gi|2.5Gi|2.5Gi",
                "heap=2g,resources.requests.memory=auto,resources.limits.memory=8Gi|3584Mi|8Gi",
                "heap=2g,resources.requests.memory=1Gi|1Gi|3584Mi",
                "resources.requests.memory=8G|8G|8G",
                "resources.limits.memory=null|2Gi|",
                "resources.limits.memory=1Gi,jvmOptions=-Xms256m -Xmx256m|1Gi|1Gi"
            })
    void memory_followsTheHeap_unlessItIsSet(String values, String request, @Nullable String limit) throws Exception {
        ResourceRequirements resources =
                pod(LEAST + "," + values).getContainers().get(0).getResources();

        assertThat(resources.getRequests().get("memory")).hasToString(request);
        assertThat(Objects.toString(resources.getLimits().get("memory"), null)).isEqualTo(limit);
    }

    /** Without a cluster to look at, as in Argo CD. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "serviceMonitor.enabled=true,prometheusRule.enabled=true",
                "heap=2g,resources.limits.memory=2Gi",
                "heap=4g,resources.limits.memory=6Gi",
                "heap=4g,resources.limits.memory=null",
                "heap=512m,resources.requests.memory=512Mi,shareMachines=true",
                "updateGuard=false,heap=2g",
                "updateGuard=true,resources.limits.memory=1536Mi",
                "updateGuard=true,heap=4g,resources.requests.memory=auto,resources.limits.memory=auto",
                "updateGuard=true,heap=2g,resources.requests.memory=1Gi"
            })
    void valuesOfARelease_giveWhatTheyGave(String values) throws Exception {
        List<JsonNode> now = render("muster", "--set", LEAST + "," + values);

        for (ReleasedChart release : ReleasedChart.values()) {
            String before = template(release.in(scratch), "muster", "--set", LEAST + "," + values)
                    .output();
            List<JsonNode> released = documents(before.replace(release.version(), Built.VERSION));
            assertThat(now).as("%s", release).hasSameSizeAs(released);
            for (int i = 0; i < now.size(); i++) {
                assertThat(leaves("", now.get(i)))
                        .as("%s", release)
                        .containsAll(leaves("", released.get(i)).toList());
            }
        }
    }

    @Test
    void memoryThatCannotHoldTheHeap_getsAWarning() throws Exception {
        String values = LEAST + ",heap=2g,resources.limits.memory=2Gi";

        assertThat(Programs.run("helm", "install", "muster", Built.CHART, "--dry-run=client", "--set", values)
                        .output())
                .contains("WARNING: resources.limits.memory: 2Gi cannot hold a heap of 2g");
    }

    @Test
    void ids_canBeSet_orLeftToOpenShift() throws Exception {
        PodSpec own = pod(LEAST + ",podSecurityContext.runAsUser=1234,podSecurityContext.runAsGroup=0");
        PodSpec assigned = pod(LEAST + ",openShift=true,priorityClassName=high");

        assertThat(own.getSecurityContext())
                .extracting("runAsUser", "runAsGroup", "fsGroup", "runAsNonRoot")
                .containsExactly(1234L, 0L, 10_001L, true);
        assertThat(assigned.getSecurityContext())
                .extracting("runAsUser", "runAsGroup", "fsGroup", "runAsNonRoot")
                .containsExactly(null, null, null, true);
        assertThat(assigned.getPriorityClassName()).isEqualTo("high");
    }

    @Test
    void execInAPod_getsNoJvmOptions_andRestoresAndRecoversDuringMaintenance() throws Exception {
        String values = LEAST + ",replicas=1,heap=256m,jvmOptions=-XX:TieredStopAtLevel=1 -XX:+PrintCommandLineFlags";
        String config = " --config /etc/muster/config/muster-0.yaml";
        PodSpec serving = pod(values);
        PodSpec idle = pod(values + ",maintenance=true");
        assertThat(idle.getContainers().get(0).getStartupProbe()).isNull();
        assertThat(idle.getContainers().get(0).getLivenessProbe()).isNull();

        try (LocalPod pod = new LocalPod(scratch, read(render("muster", "--set", values), Secret.class))) {
            pod.replace(serving);
            pod.awaitLog("Muster has started");
            assertThat(pod.log()).contains("PrintCommandLineFlags");
            await().atMost(LocalPod.LIMIT)
                    .untilAsserted(() -> assertThat(pod.exec("muster backup muster.backup"))
                            .doesNotContain("PrintCommandLineFlags"));

            pod.replace(idle);
            assertThat(pod.exec("muster nodes recover --confirm" + config)).contains("Recovered");
            pod.exec("mv /var/lib/muster/data /var/lib/muster/old && mkdir /var/lib/muster/data");
            assertThat(pod.exec("muster restore muster.backup" + config)).contains("Restored");

            pod.replace(serving);
            pod.awaitLog("Muster has started");
        }
    }

    @Test
    void missingOrMisspelledValue_isRefused() throws Exception {
        helm("muster", "--set", "tlsSecret=tls").assertFailed(1, "set config.upstream.bootstrapServers");
        helm("muster", "--set", LEAST + ",tlsSecret=").assertFailed(1, "set tlsSecret");
        helm("muster", "--set", LEAST + ",replicaCount=5").assertFailed(1, "replicaCount");
    }

    @Test
    void fieldThatKubernetesLacks_isNoticed() {
        assertThatThrownBy(() -> STRICT.readValue("spec: {template: {spec: {contaners: []}}}", StatefulSet.class))
                .hasMessageContaining("contaners");
    }

    private static PodSpec pod(String values) throws Exception {
        return read(render("muster", "--set", values), StatefulSet.class)
                .getSpec()
                .getTemplate()
                .getSpec();
    }

    private static CommandRun helm(String release, String option, String values) throws Exception {
        return template(Built.CHART, release, option, values);
    }

    private static CommandRun template(Path chart, String release, String option, String values) throws Exception {
        return Programs.run(
                "helm", "template", release, chart, "--namespace=kafka", "--kube-version=1.30", option, values);
    }

    private static List<JsonNode> render(String release, String option, String values) throws Exception {
        CommandRun run = helm(release, option, values);
        run.assertSucceeded();
        return documents(run.output());
    }

    private static List<JsonNode> documents(String output) throws IOException {
        // Helm may warn about the developer's kubeconfig first.
        String documents = output.substring(output.indexOf("---"));
        return STRICT.readerFor(JsonNode.class).<JsonNode>readValues(documents).readAll();
    }

    /** Each as {@code path=value}. */
    private static Stream<String> leaves(String path, JsonNode node) {
        if (node.isArray()) {
            return IntStream.range(0, node.size()).boxed().flatMap(i -> leaves(path + "." + i, node.get(i)));
        }
        return node.isObject()
                ? node.properties().stream().flatMap(each -> leaves(path + "." + each.getKey(), each.getValue()))
                : Stream.of(path + "=" + node);
    }

    private static <T extends HasMetadata> T read(List<JsonNode> chart, Class<T> kind) throws IOException {
        Stream<JsonNode> matches =
                chart.stream().filter(node -> node.path("kind").asText().equals(kind.getSimpleName()));
        T resource = STRICT.treeToValue(matches.findFirst().orElseThrow(), kind);
        assertThat(resource.getApiVersion()).isEqualTo(HasMetadata.getApiVersion(kind));
        return resource;
    }

    /** Fabric8 collects unknown fields through {@link JsonAnySetter}. Without that, Jackson refuses them. */
    private static final class NoUnknownFields extends JacksonAnnotationIntrospector {
        @Override
        public Boolean hasAnySetter(Annotated member) {
            return false;
        }
    }
}
