package io.muster.cluster.twin;

import static io.muster.cluster.twin.SimulatedTwin.TICK_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.twin.Fact.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The excuses leave times in a life at which the verdict finds a fault of their kind. */
@Tag("full")
@Tag("virtual")
class PlantedFaultsTest {
    private static final List<List<Group>> LIVES = LongStream.range(0, Integer.getInteger("twin.lives", 20))
            .mapToObj(i -> Life.draw(1 + i, true))
            .map(life -> life.groups().keySet().stream()
                    .map(name ->
                            new Group(life.seed(), name, life.groups().get(name), SimulatedTwin.journal(life, name)))
                    .toList())
            .toList();

    private record Group(long seed, String name, ClientKind client, TwinJournal healthy) {
        /** The fault at each time at which it can happen, the latest first. */
        Stream<Planted> with(PlantedFault fault) {
            return LongStream.iterate(
                            healthy.endMillis(),
                            millis -> millis >= 0 && fault.clients().test(client),
                            millis -> millis - TICK_MILLIS)
                    .boxed()
                    .flatMap(
                            millis -> fault
                                    .plant()
                                    .into(healthy, millis)
                                    .map(journal -> new Planted(this, fault, millis, journal))
                                    .stream());
        }

        Verdict verdict(TwinJournal kafka, TwinJournal muster) {
            return new Verdict(name, client, kafka, muster);
        }

        @Override
        public String toString() {
            return name + " of seed " + seed;
        }
    }

    private record Planted(Group group, PlantedFault fault, long millis, TwinJournal journal) {
        boolean isFound() {
            return isFoundBeside(new TwinJournal());
        }

        boolean isFoundBeside(TwinJournal kafka) {
            return group.verdict(kafka, journal).unexplained().stream().anyMatch(harm -> harm.type() == fault.type());
        }

        boolean isExcusedByItsLikeOnKafka() {
            Verdict verdict = group.verdict(journal, journal);
            return verdict.excused().stream()
                    .map(Suspect::harm)
                    .anyMatch(harm ->
                            harm.type() == fault.type() && verdict.reason(harm).equals(Verdict.AS_ON_KAFKA));
        }

        boolean isExcusedBy(Excuse excuse) {
            return group.verdict(new TwinJournal(), journal).excused().stream()
                    .filter(each -> each.is(fault.type())
                            && each.harm().fromMillis() <= millis
                            && millis <= each.harm().toMillis())
                    .anyMatch(excuse::explains);
        }

        @Override
        public String toString() {
            return fault + " at " + millis + " ms in " + group;
        }
    }

    static List<PlantedFault> faults() {
        return PlantedFault.ALL;
    }

    static List<PlantedFault> faultsOfBothTwins() {
        return List.of(PlantedFault.MISSED_RECORD, PlantedFault.STALLED_OWNER);
    }

    @Test
    void lifeWithoutAFault_passes() {
        assertThat(groups())
                .allSatisfy(group -> assertThat(group.verdict(new TwinJournal(), group.healthy())
                                .unexplained())
                        .isEmpty());
    }

    @Test
    void everyExcuse_hasAFault() {
        assertThat(faults().stream().flatMap(fault -> fault.excuses().stream()))
                .contains(Cause.values())
                .contains(Difference.values());
    }

    /**
     * Two faults need times that a few lives lack. Every group may stop during a server's event, so that lost leaves could refuse its reset. And
     * the one cooperative group may run only while it has a reason to rebalance.
     */
    @ParameterizedTest
    @MethodSource("faults")
    void fault_isFoundInEveryLife(PlantedFault fault) {
        boolean needsLuck = fault.equals(PlantedFault.REFUSED_RESET) || fault.equals(PlantedFault.LOST_IN_CLOSE);

        assertThat(seedsWithout(group -> group.with(fault).anyMatch(Planted::isFound)))
                .hasSizeLessThanOrEqualTo(needsLuck ? LIVES.size() / 4 : 0);
    }

    @ParameterizedTest
    @MethodSource("faults")
    void fault_isOfTheKindThatItsExcusesCover(PlantedFault fault) {
        assertThat(fault.excuses())
                .allMatch(excuse ->
                        groups().anyMatch(group -> group.with(fault).anyMatch(planted -> planted.isExcusedBy(excuse))));
    }

    @Test
    void automaticCommitThatGoesBack_isFoundInEveryGroup_throughoutTheCalmStretch() {
        groups().filter(group -> PlantedFault.OLDER_COMMIT.clients().test(group.client()))
                .forEach(group -> {
                    long calm = group.healthy().of(Kind.CALM).get(0).millis();
                    assertThat(group.with(PlantedFault.OLDER_COMMIT).takeWhile(planted -> planted.millis() >= calm))
                            .as("%s", group)
                            .hasSizeGreaterThan(5)
                            .allMatch(Planted::isFound);
                });
    }

    @ParameterizedTest
    @MethodSource("faultsOfBothTwins")
    void faultOfKafkasTwin_excusesTheSameFault_butNotForAWholeLife(PlantedFault fault) {
        assertThat(seedsWithout(group -> group.with(fault)
                        .sorted(Comparator.comparingLong(Planted::millis))
                        .filter(Planted::isExcusedByItsLikeOnKafka)
                        .findFirst()
                        .filter(kafka -> group.with(fault).anyMatch(muster -> muster.isFoundBeside(kafka.journal())))
                        .isPresent()))
                .isEmpty();
    }

    @Test
    void excusedFaultInEveryLife_failsTheTally_unlessKafkasTwinsHaveItAsOften() {
        Tally onlyOnMuster = new Tally();
        Tally byChance = new Tally();
        for (List<Group> life : LIVES.subList(0, 20)) {
            Planted planted = life.stream()
                    .flatMap(group -> group.with(PlantedFault.OLDER_COMMIT))
                    .filter(each -> each.isExcusedBy(Difference.NODE_RESTART))
                    .findFirst()
                    .orElseThrow();
            Group group = planted.group();
            Verdict onMuster = group.verdict(group.healthy(), planted.journal());
            onlyOnMuster.add(onMuster);
            byChance.add(group.seed() % 3 == 0 ? group.verdict(planted.journal(), group.healthy()) : onMuster);
        }

        assertThat(onlyOnMuster.worseOnMuster()).as("%s", onlyOnMuster).containsExactly("OFFSET_BACK LIBRDKAFKA");
        assertThat(byChance.worseOnMuster()).as("%s", byChance).isEmpty();
    }

    private static Stream<Group> groups() {
        return LIVES.stream().flatMap(List::stream);
    }

    private static List<Long> seedsWithout(Predicate<Group> wanted) {
        return LIVES.stream()
                .filter(life -> life.stream().noneMatch(wanted))
                .map(life -> life.get(0).seed())
                .toList();
    }
}
