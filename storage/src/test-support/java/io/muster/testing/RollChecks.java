package io.muster.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.testing.RandomReleases.Release;
import io.muster.testing.RandomReleases.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/** What must hold while {@link RandomReleases} run side by side, judged by the topology that each client has itself. */
public final class RollChecks {
    private static final Map<String, Integer> COUNTS = RandomReleases.partitionCounts();

    /**
     * A member, with its tasks by subtopology id.
     *
     * @param all its tasks in any role
     */
    public record Runner(
            Release release, Map<String, SortedSet<Integer>> active, Map<String, SortedSet<Integer>> all) {}

    private RollChecks() {}

    /** Each task exists in the member's own version, and each copy has state there. */
    public static void knowsItsTasks(Runner runner) {
        runner.all().forEach((id, numbers) -> {
            Step step = runner.release().step(id);
            assertThat(numbers.last())
                    .as("the tasks of %s", runner)
                    .isLessThan(step.read().stream()
                            .mapToInt(RollChecks::count)
                            .max()
                            .orElseThrow());
            if (step.changelogs().isEmpty()) {
                assertThat(runner.active().get(id))
                        .as("the stateless tasks of %s", runner)
                        .isEqualTo(numbers);
            }
        });
    }

    /** No partition has two readers, and no changelog partition two writers. */
    public static void noneIsShared(Collection<Runner> runners) {
        runners.forEach(RollChecks::knowsItsTasks);
        assertThat(inUse(runners, Step::readOrLogged))
                .as("partitions in use by %s", runners)
                .doesNotHaveDuplicates();
    }

    /**
     * At rest, a partition has a reader if all running versions read it. So does every other one, unless its subtopology shares a topic
     * with one of another version.
     *
     * @return the topics that are not wholly read
     */
    public static Set<String> allIsRead(Collection<Runner> runners) {
        List<Release> releases =
                runners.stream().map(Runner::release).distinct().toList();
        Set<String> read = new HashSet<>(inUse(runners, Step::read));
        Set<String> unread = new TreeSet<>();
        for (Release release : releases) {
            for (Step step : release.steps()) {
                for (String topic : step.read()) {
                    if (!IntStream.range(0, count(topic)).allMatch(number -> read.contains(topic + ":" + number))) {
                        unread.add(topic);
                        assertThat(!isReadByAll(topic, releases) && competes(step, release, releases))
                                .as("%s may lack readers among %s", topic, runners)
                                .isTrue();
                    }
                }
            }
        }
        return unread;
    }

    private static boolean isReadByAll(String topic, List<Release> releases) {
        return releases.stream()
                .allMatch(release ->
                        release.steps().stream().anyMatch(step -> step.read().contains(topic)));
    }

    private static boolean competes(Step step, Release own, List<Release> releases) {
        return releases.stream()
                .filter(release -> !release.equals(own))
                .flatMap(release -> release.steps().stream())
                .anyMatch(other -> !Collections.disjoint(other.readOrLogged(), step.readOrLogged()));
    }

    private static List<String> inUse(Collection<Runner> runners, Function<Step, List<String>> topicsOf) {
        List<String> partitions = new ArrayList<>();
        for (Runner runner : runners) {
            runner.active().forEach((id, numbers) -> {
                for (String topic : topicsOf.apply(runner.release().step(id))) {
                    numbers.headSet(count(topic)).forEach(number -> partitions.add(topic + ":" + number));
                }
            });
        }
        return partitions;
    }

    private static int count(String topic) {
        return Objects.requireNonNull(COUNTS.get(topic));
    }
}
