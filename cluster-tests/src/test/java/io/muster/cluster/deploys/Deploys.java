package io.muster.cluster.deploys;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.nodes.MusterCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a test of each deploy. {@code -Ddeploys.only=REGEX} chooses some by their names.
 *
 * @param prefix sets the application ids apart from those of other classes that share the brokers
 */
record Deploys(String prefix, KafkaBrokers brokers, MusterCluster muster, Path stateDir) {
    private static final Logger LOG = LoggerFactory.getLogger(Deploys.class);
    private static final String ONLY = System.getProperty("deploys.only", ".*");

    record Deploy(String name, Consumer<Deployment> steps) {
        Deploy withOlderStreams() {
            return new Deploy(name, deployment -> {
                deployment.launchWith(Pod.Launcher::withOlderStreams);
                steps.accept(deployment);
            });
        }
    }

    /** Each deploy has the cluster to itself, so its pause is its own. */
    Stream<DynamicTest> oneAtATime(List<Deploy> deploys) {
        Operator operator = new Operator(muster);
        return chosen(deploys).stream()
                .map(deploy -> dynamicTest(deploy.name(), () -> {
                    operator.restartKilledNode();
                    operator.expectDeploys(1);
                    prepare(deploy, operator, 1).run();
                }));
    }

    /** Starts all at once, each on a thread of its own. A killed leader stays down. */
    Stream<DynamicTest> sideBySide(List<Deploy> deploys) {
        List<Deploy> chosen = chosen(deploys);
        Operator operator = new Operator(muster);
        operator.expectDeploys(chosen.size());
        List<Runnable> prepared = chosen.stream()
                .map(deploy -> prepare(deploy, operator, chosen.size()))
                .toList();
        List<DynamicTest> tests = new ArrayList<>();
        for (int i = 0; i < chosen.size(); i++) {
            FutureTask<Void> result = new FutureTask<>(prepared.get(i), null);
            new Thread(result, chosen.get(i).name()).start();
            tests.add(dynamicTest(chosen.get(i).name(), result::get));
        }
        return tests.stream();
    }

    private static List<Deploy> chosen(List<Deploy> deploys) {
        return deploys.stream().filter(deploy -> deploy.name().matches(ONLY)).toList();
    }

    private Runnable prepare(Deploy deploy, Operator operator, int slowdown) {
        String id = prefix + "-" + deploy.name();
        Deployment deployment = new Deployment(id, brokers.bootstrap(), operator, stateDir, slowdown);
        return () -> {
            try (deployment) {
                deploy.steps().accept(deployment);
            } catch (RuntimeException | AssertionError e) {
                LOG.error("{} failed", id, e);
                throw e;
            } finally {
                operator.onDeployEnded();
            }
        };
    }
}
