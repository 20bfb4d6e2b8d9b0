package io.muster.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cli.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The chart at a real API server and StatefulSet controller. The test reports the pods' readiness, as a kubelet would. The controller
 * writes its status after it has deleted pods, so a status that shows a change proves that the controller has acted on it.
 */
@Tag("full")
class ChartUpdatesIT {
    private static final String LEAST = " --set tlsSecret=tls,config.upstream.bootstrapServers={kafka:9092}";
    private static final String TEAM = " --kube-as-user=team";
    private static final Instant LONG_AGO = Instant.parse("2020-01-01T00:00:00Z");
    /** A pod that is ready since then stays within its minReadySeconds, however slow the test is. */
    private static final Instant JUST_NOW = Instant.parse("2200-01-01T00:00:00Z");

    @TempDir
    static Path directory;

    private static ControlPlane kubernetes;

    private final String namespace = "test-" + UUID.randomUUID();

    @BeforeAll
    static void start() throws Exception {
        kubernetes = new ControlPlane(directory);
        kubernetes.start();
    }

    @AfterAll
    static void stop() {
        kubernetes.close();
    }

    @BeforeEach
    void createNamespace() throws Exception {
        run("kubectl create namespace " + namespace);
        run("kubectl label namespace " + namespace + " pod-security.kubernetes.io/enforce=restricted");
    }

    @Test
    void update_stopsNoReadyPod_whileAnotherIsUnready_new_orTerminating() throws Exception {
        List<String> first = install(Built.CHART, ",updateGuard=true");
        setReady(0, false, LONG_AGO);
        awaitGuard();

        for (String update :
                List.of(upgrade("heap=2g"), "helm rollback muster", "kubectl rollout restart sts/muster")) {
            run(update);
            assertThat(podsAfterSync()).as(update).isEqualTo(first);
        }

        run(upgrade("heap=4g"));
        List<String> fixed = deleteAndAwait(0);
        assertThat(get("pod/muster-0", ".spec.containers[0].resources.limits.memory"))
                .isEqualTo("6656Mi");
        setReady(0, true, JUST_NOW);
        awaitReadyPods(3);
        assertThat(pods()).isEqualTo(fixed);

        setReady(0, true, LONG_AGO);
        awaitReplaced(2, first);
        run("kubectl patch pod muster-1 -p {\"metadata\":{\"finalizers\":[\"muster.test/slow\"]}}");
        setReady(2, true, LONG_AGO);
        await().atMost(ControlPlane.LIMIT)
                .until(() -> !get("pod/muster-1", ".metadata.deletionTimestamp").isEmpty());
        List<String> terminating = pods();
        run("helm rollback muster");
        assertThat(podsAfterSync()).isEqualTo(terminating);
    }

    @Test
    void releaseOfAnEarlierChart_upgradesWithAnUnreadyPod_andStaysGuardedInARollback() throws Exception {
        List<String> first = install(ReleasedChart.V0_7.in(directory), "");
        setReady(0, false, LONG_AGO);
        awaitReadyPods(2);

        assertThat(run(upgrade("heap=1200m,updateGuard=true") + " --reuse-values"))
                .contains("ON HOLD");
        assertThat(podsAfterSync()).isEqualTo(first);

        awaitGuard();
        run(upgrade("heap=1200m") + " --reuse-values");
        assertThat(podsAfterSync()).isEqualTo(first);
        deleteAndAwait(0);
        assertThat(get("pod/muster-0", ".spec.containers[0].env[1].value")).isEqualTo("1200m");
        assertThat(get("pod/muster-0", ".spec.securityContext.fsGroup")).isEqualTo("10001");
        setReady(0, true, LONG_AGO);
        awaitReplaced(2, first);
        setReady(1, false, LONG_AGO);
        setReady(2, true, LONG_AGO);
        awaitReplaced(1, first);

        List<String> before = pods();
        run("helm rollback muster 1");
        assertThat(podsAfterSync()).isEqualTo(before);
    }

    @Test
    void ownerOfANamespaceOnly_upgradesWithUnchangedValues_andItsUpgradeWaits() throws Exception {
        run("kubectl create rolebinding team --clusterrole=cluster-admin --user=team");
        List<String> first = install(ReleasedChart.V0_7.in(directory), TEAM);
        run(upgrade("heap=1g") + TEAM + " --reuse-values");
        awaitReplaced(2, first);
        List<String> before = pods();
        awaitReadyPods(2);

        kubernetes.run(namespace, upgrade("heap=2g,updateGuard=true") + TEAM).assertFailed(1, "set updateGuard=false");
        assertThat(run(upgrade("heap=2g") + TEAM)).contains("ON HOLD");
        assertThat(podsAfterSync()).isEqualTo(before);
        deleteAndAwait(2);
        assertThat(get("pod/muster-2", ".spec.containers[0].env[1].value")).isEqualTo("2g");

        setReady(2, true, LONG_AGO);
        awaitReadyPods(3);
        run(upgrade("heap=2g") + TEAM);
        awaitReplaced(1, first);
    }

    /**
     * The second upgrade finds what this chart has left.
     *
     * @param inherited what the running release has, although the upgrade's values do not name it
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "heap=2g|resources.limits.memory=2Gi|true",
                "heap=4g,resources.limits.memory=6Gi|updateGuard=false|true",
                "heap=2g,updateGuard=false|resources.requests.memory=auto|true",
                "heap=4g,resources.limits.memory=8Gi|resources.requests.memory=auto,updateGuard=true|false"
            })
    void unchangedValues_keepTheMemoryAndTheGuard(String values, String inherited, boolean byTeam) throws Exception {
        run("kubectl create rolebinding team --clusterrole=cluster-admin --user=team");
        String user = byTeam ? TEAM : "";
        run("helm install muster " + ReleasedChart.V0_7.in(directory) + LEAST + "," + values + "," + inherited + user);
        String resources = get("sts/muster", "..containers[0].resources");
        List<String> kinds = kindsInRelease();

        for (int upgrades = 0; upgrades < 2; upgrades++) {
            run(upgrade(values) + user);

            assertThat(get("sts/muster", "..containers[0].resources")).isEqualTo(resources);
            assertThat(kindsInRelease()).isEqualTo(kinds);
        }
    }

    @Test
    void guardThatAnAdministratorHasMade_outlastsTheUpgradesOfANamespacesOwner() throws Exception {
        run("kubectl create rolebinding team --clusterrole=cluster-admin --user=team");
        install(ReleasedChart.V0_7.in(directory), ",updateGuard=true");
        setReady(0, false, LONG_AGO);

        run(upgrade("updateGuard=false") + TEAM);
        run(upgrade("heap=1g") + TEAM);

        awaitGuard();
    }

    private List<String> kindsInRelease() throws Exception {
        return Matches.of("(?m)^kind: (.*)", run("helm get manifest muster"));
    }

    @Test
    void allPods_returnAtOnce_afterMaintenance() throws Exception {
        List<String> before = install(Built.CHART, ",updateGuard=true");

        for (boolean maintenance : List.of(true, false)) {
            run(upgrade("maintenance=" + maintenance));
            awaitReplaced(2, before);
            if (maintenance) {
                awaitGuard();
            }
            before = pods();
            run("kubectl delete pod --wait=false -l app.kubernetes.io/name=muster");
            for (int pod = 0; pod < 3; pod++) {
                awaitReplaced(pod, before);
            }
            assertThat(get("pod/muster-0", ".spec.containers[0].args").contains("server"))
                    .isEqualTo(!maintenance);
            before = pods();
        }
    }

    @Test
    void changedStorage_getsAdvice_thatStopsNoPod() throws Exception {
        run("kubectl create -f " + Files.writeString(directory.resolve("class.yaml"), """
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: growing}
                provisioner: muster.test/none
                allowVolumeExpansion: true
                """));
        String growing = "heap=2g,storage.className=growing,storage.size=";
        List<String> first = install(Built.CHART, ",resources.requests.memory=auto," + growing + "10240Mi");
        run("kubectl patch pvc data-muster-0 data-muster-1 data-muster-2 --subresource=status"
                + " -p {\"status\":{\"phase\":\"Bound\"}}");
        kubernetes.run(namespace, upgrade(growing + "5Gi")).assertFailed(1, "cannot shrink. Set it to 10Gi");
        kubernetes.run(namespace, upgrade("storage.size=10Gi")).assertFailed(1, "cannot change their class");

        CommandRun refusal = kubernetes.run(namespace, upgrade(growing + "20Gi"));
        for (String step : Matches.of("(?m)^ +(kubectl .*)", refusal.output())) {
            run(step.replace("'", ""));
        }
        run(upgrade(growing + "20Gi"));

        assertThat(get("pvc", ".items[*].spec.resources.requests.storage")).isEqualTo("20Gi 20Gi 20Gi");
        assertThat(get("sts/muster", "..containers[0].resources.requests.memory"))
                .isEqualTo("3584Mi");
        awaitReadyPods(3);
        assertThat(pods()).isEqualTo(first);
    }

    /** No pod is ready before all exist, as in a first start. */
    private List<String> install(Path chart, String more) throws Exception {
        run("helm install muster " + chart + LEAST + more);
        await().atMost(ControlPlane.LIMIT).until(() -> pods().size() == 3);
        for (int pod = 0; pod < 3; pod++) {
            setReady(pod, true, LONG_AGO);
        }
        awaitReadyPods(3);
        return pods();
    }

    private static String upgrade(String values) {
        return "helm upgrade muster " + Built.CHART + LEAST + "," + values;
    }

    private void setReady(int pod, boolean ready, Instant since) throws Exception {
        run("kubectl patch pod muster-" + pod + " --subresource=status -p "
                + """
                {"status":{"phase":"Running","conditions":[{"type":"Ready","status":"%s","lastTransitionTime":"%s"}]}}""".formatted(ready ? "True" : "False", since));
    }

    /** The API server loads new policies within a second. Needs an unready pod, and muster-1 to be ready. */
    private void awaitGuard() {
        String dryRun = "kubectl delete --raw /api/v1/namespaces/" + namespace + "/pods/muster-1?dryRun=All";
        await().atMost(ControlPlane.LIMIT)
                .untilAsserted(() -> kubernetes.run(namespace, dryRun).assertFailed(1, "Muster keeps this pod"));
    }

    private void awaitReadyPods(int count) {
        await().atMost(ControlPlane.LIMIT)
                .until(() -> get("sts/muster", ".status.readyReplicas").equals(Integer.toString(count)));
    }

    private List<String> deleteAndAwait(int pod) throws Exception {
        List<String> before = podsAfterSync();
        run("kubectl delete pod --wait=false muster-" + pod);
        awaitReplaced(pod, before);
        return pods();
    }

    private void awaitReplaced(int pod, List<String> before) {
        await().atMost(ControlPlane.LIMIT)
                .untilAsserted(() -> assertThat(pods()).hasSize(3).doesNotContain(before.get(pod)));
    }

    private List<String> podsAfterSync() throws Exception {
        String generation = get("sts/muster", ".metadata.generation");
        await().atMost(ControlPlane.LIMIT)
                .until(() -> get("sts/muster", ".status.observedGeneration").equals(generation));
        return pods();
    }

    /** The uids, by ordinal, each with the time of its deletion if it is terminating. */
    private List<String> pods() throws Exception {
        return run("kubectl get pods --no-headers -o custom-columns=U:.metadata.uid,D:.metadata.deletionTimestamp")
                .lines()
                .map(String::strip)
                .toList();
    }

    private String get(String object, String path) throws Exception {
        return run("kubectl get " + object + " -o jsonpath={" + path + "}");
    }

    private String run(String line) throws Exception {
        CommandRun run = kubernetes.run(namespace, line);
        run.assertSucceeded();
        return run.output();
    }
}
