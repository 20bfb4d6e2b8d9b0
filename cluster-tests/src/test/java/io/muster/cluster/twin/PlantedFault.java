package io.muster.cluster.twin;

import static io.muster.cluster.twin.SimulatedTwin.PARTITION;
import static io.muster.cluster.twin.SimulatedTwin.TICK_MILLIS;

import io.muster.cluster.twin.Fact.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A fault that Muster could have, as it would show in a {@link SimulatedTwin}'s journal.
 *
 * @param clients those that it can hit
 * @param excuses those that can take it for something else
 */
record PlantedFault(String name, Harm.Type type, Predicate<ClientKind> clients, Plant plant, List<Excuse> excuses) {
    static final String REFUSED_RESET_ERROR = "ResetUnknownMemberIdException: the group is not empty";

    private static final Predicate<ClientKind> CONSUMER = ClientKind::isConsumer;
    private static final Predicate<ClientKind> LIBRDKAFKA = ClientKind::isLibrdkafka;
    private static final Predicate<ClientKind> LIBRDKAFKA_AUTO = LIBRDKAFKA.and(client -> !client.commitsManually());
    private static final Predicate<ClientKind> JAVA = CONSUMER.and(LIBRDKAFKA.negate());

    static final PlantedFault OLDER_COMMIT = new PlantedFault(
            "librdkafka's automatic commit goes back",
            Harm.Type.OFFSET_BACK,
            LIBRDKAFKA_AUTO,
            commit(offset -> offset - 1),
            Cause.NEW_COORDINATOR,
            Cause.RECREATED_TOPIC,
            Difference.NODE_RESTART);
    static final PlantedFault MISSED_RECORD = new PlantedFault(
            "a record is missed", Harm.Type.MISSED, CONSUMER, PlantedFault::miss, Cause.RECREATED_TOPIC);
    static final PlantedFault STALLED_OWNER = new PlantedFault(
            "an owner reads nothing for 30 s",
            Harm.Type.STALL,
            LIBRDKAFKA,
            when(Kind.READ, delay(30_000, Kind.READ)),
            Cause.UNFETCHED_NEW_TOPIC,
            Difference.NODE_RESTART);
    static final PlantedFault REFUSED_RESET = new PlantedFault(
            "a stopped group's reset is refused",
            Harm.Type.ERROR,
            CONSUMER,
            when(Kind.RESUMES, when(Kind.RESTS, Life.MILLIS, error(REFUSED_RESET_ERROR))),
            Cause.STOPPED_STATIC_MEMBER,
            Cause.LOST_LEAVE,
            Cause.VANISHED_MEMBER);
    static final PlantedFault LOST_IN_CLOSE = new PlantedFault(
            "a closing member loses its partition",
            Harm.Type.LOST_PARTITION,
            ClientKind.JAVA_COOPERATIVE::equals,
            when(Kind.READ, add(Kind.LOST, PARTITION, JavaApplication.CLOSING)),
            Cause.CLOSED_IN_REBALANCE);

    static final List<PlantedFault> ALL = List.of(
            OLDER_COMMIT,
            new PlantedFault(
                    "an offset goes back to 0", Harm.Type.OFFSET_BACK, CONSUMER, commit(offset -> 0), Cause.RESET),
            MISSED_RECORD,
            STALLED_OWNER,
            new PlantedFault(
                    "a hand-over waits for a session",
                    Harm.Type.STALL,
                    CONSUMER,
                    when(Kind.STOPPED, when(Kind.ASSIGNED, delay(ReadPass.SESSION_MILLIS, Kind.ASSIGNED, Kind.READ))),
                    Cause.LOST_LEAVE,
                    Difference.NODE_RESTART,
                    Difference.LONGER_SESSION),
            new PlantedFault(
                    "an owner repeats a record",
                    Harm.Type.REPEATED,
                    LIBRDKAFKA,
                    PlantedFault::repeat,
                    Cause.EARLIER_HARM,
                    Cause.REPEATED_RESET,
                    Cause.KEPT_OFFSET,
                    Difference.REREAD_TOPIC),
            new PlantedFault(
                    "Java's next owner repeats a record",
                    Harm.Type.REPEATED,
                    JAVA,
                    when(Kind.ASSIGNED, PlantedFault::repeat),
                    Cause.VANISHED_MEMBER,
                    Cause.NEW_PARTITION_LEADER,
                    Difference.NODE_RESTART),
            new PlantedFault(
                    "the commit before a rejoin stores the old offset",
                    Harm.Type.REPEATED,
                    ClientKind.JAVA_COOPERATIVE::equals,
                    when(Kind.READ, PlantedFault::handOverAtOldOffset),
                    Cause.READ_WHILE_REJOINING),
            new PlantedFault(
                    "librdkafka's next owner repeats a record",
                    Harm.Type.REPEATED,
                    LIBRDKAFKA_AUTO,
                    when(Kind.ASSIGNED, PlantedFault::repeat),
                    Cause.NEW_COORDINATOR,
                    Difference.NODE_RESTART),
            new PlantedFault(
                    "a partition gets a second owner",
                    Harm.Type.TWO_OWNERS,
                    CONSUMER,
                    add(Kind.ASSIGNED, PARTITION, ""),
                    Cause.RECREATED_TOPIC),
            LOST_IN_CLOSE,
            new PlantedFault(
                    "a topic is called unknown",
                    Harm.Type.ERROR,
                    CONSUMER,
                    when(Kind.READ, error("UNKNOWN_TOPIC_OR_PART: main")),
                    Cause.MISSING_TOPIC),
            new PlantedFault(
                    "librdkafka's commit fails",
                    Harm.Type.ERROR,
                    LIBRDKAFKA,
                    when(Kind.COMMITTED, error("NOT_COORDINATOR: no")),
                    Cause.NEW_COORDINATOR,
                    Difference.NODE_RESTART),
            new PlantedFault(
                    "the commit in a close is refused",
                    Harm.Type.ERROR,
                    ClientKind.LIBRDKAFKA_EAGER::equals,
                    when(Kind.STOPPED, error("UNKNOWN_MEMBER_ID: Broker: Unknown member")),
                    Cause.CLOSED_AFTER_SUBSCRIBING),
            REFUSED_RESET,
            new PlantedFault(
                    "a static member's join is refused",
                    Harm.Type.ERROR,
                    ClientKind::isStatic,
                    when(Kind.STARTED, error("UnreleasedInstanceIdException: in use")),
                    Cause.VANISHED_MEMBER,
                    Cause.LOST_LEAVE,
                    Difference.LONGER_SESSION),
            falseWarning("OFFSET_BEYOND_END: main-0 is beyond the end", CONSUMER, Cause.KEPT_OFFSET),
            falseWarning("STUCK: no commits on main-0", LIBRDKAFKA),
            falseWarning("REFUSED: A client got UNKNOWN_MEMBER_ID for OffsetCommit", CONSUMER, Cause.TRUE_WARNING),
            falseWarning("RESTARTING: It came back under a new member id 4 times", CONSUMER, Cause.TRUE_WARNING),
            falseWarning("SILENT: A member has missed two heartbeats", CONSUMER, Cause.TRUE_WARNING),
            falseWarning("FLAPPING: A member left and came back", ClientKind.STREAMS::equals));

    interface Plant {
        /** The journal with the fault at this tick, or nothing if it cannot happen then. */
        Optional<TwinJournal> into(TwinJournal healthy, long millis);
    }

    private PlantedFault(String name, Harm.Type type, Predicate<ClientKind> clients, Plant plant, Excuse... excuses) {
        this(name, type, clients, plant, List.of(excuses));
    }

    private static PlantedFault falseWarning(String text, Predicate<ClientKind> clients, Excuse... excuses) {
        return new PlantedFault(
                text, Harm.Type.WARNING, clients, when(Kind.END, add(Kind.WARNING, Fact.NONE, text)), excuses);
    }

    /** Only if there was such a fact since the previous tick. */
    private static Plant when(Kind kind, Plant plant) {
        return when(kind, TICK_MILLIS, plant);
    }

    private static Plant when(Kind kind, long withinMillis, Plant plant) {
        return (journal, millis) -> journal.has(PARTITION, millis - withinMillis + 1, millis, kind)
                ? plant.into(journal, millis)
                : Optional.empty();
    }

    private static Plant error(String text) {
        return add(Kind.ERROR, Fact.NONE, text);
    }

    private static Plant add(Kind kind, String partition, String detail) {
        return (journal, millis) -> Optional.of(with(journal, new Fact(millis, "other", kind, partition, 0, detail)));
    }

    private static Plant commit(LongUnaryOperator offset) {
        return (journal, millis) -> last(journal, Kind.COMMITTED, millis)
                .filter(commit -> commit.offset() > 1)
                .map(commit -> with(
                        journal,
                        new Fact(
                                millis,
                                Fact.NONE,
                                Kind.COMMITTED,
                                PARTITION,
                                offset.applyAsLong(commit.offset()),
                                Long.toString(millis))));
    }

    private static Optional<TwinJournal> miss(TwinJournal journal, long millis) {
        return readAt(journal, millis).map(read -> change(journal, facts -> facts.filter(fact -> !fact.equals(read))));
    }

    private static Optional<TwinJournal> repeat(TwinJournal journal, long millis) {
        return readAt(journal, millis)
                .flatMap(read -> last(journal, Kind.READ, millis - 1)
                        .map(old -> with(
                                journal,
                                new Fact(millis, read.member(), Kind.READ, PARTITION, old.offset(), old.detail()))));
    }

    /** The owner gives up the partition at this tick, and the next one reads again what followed the last commit. */
    private static Optional<TwinJournal> handOverAtOldOffset(TwinJournal journal, long millis) {
        return last(journal, Kind.COMMITTED, millis).map(old -> {
            Stream<Fact> handOver = Stream.of(
                    new Fact(millis, Fact.NONE, Kind.COMMITTED, PARTITION, old.offset(), Long.toString(millis)),
                    new Fact(millis, Fact.NONE, Kind.REVOKED, PARTITION, 0, ""));
            Stream<Fact> repeats = journal.of(Kind.READ).stream()
                    .filter(read -> old.millis() < read.millis() && read.millis() <= millis)
                    .map(read -> new Fact(millis, "other", Kind.READ, PARTITION, read.offset(), read.detail()));
            return change(journal, facts -> Stream.concat(facts, Stream.concat(handOver, repeats)));
        });
    }

    /** The life's end waits too, as it does for a twin that has to catch up. */
    private static Plant delay(long byMillis, Kind... kinds) {
        return (journal, millis) -> Optional.of(change(
                journal,
                facts -> facts.map(fact -> {
                    boolean waits = (fact.kind() == Kind.END || List.of(kinds).contains(fact.kind()))
                            && millis <= fact.millis()
                            && fact.millis() < millis + byMillis;
                    return waits
                            ? new Fact(
                                    millis + byMillis,
                                    fact.member(),
                                    fact.kind(),
                                    fact.partition(),
                                    fact.offset(),
                                    fact.detail())
                            : fact;
                })));
    }

    private static Optional<Fact> readAt(TwinJournal journal, long millis) {
        return last(journal, Kind.READ, millis).filter(read -> read.millis() == millis);
    }

    private static Optional<Fact> last(TwinJournal journal, Kind kind, long millis) {
        return journal.of(kind).stream().filter(fact -> fact.millis() <= millis).reduce((earlier, later) -> later);
    }

    private static TwinJournal with(TwinJournal journal, Fact fact) {
        return change(journal, facts -> Stream.concat(facts, Stream.of(fact)));
    }

    private static TwinJournal change(TwinJournal journal, UnaryOperator<Stream<Fact>> change) {
        TwinJournal changed = new TwinJournal();
        change.apply(journal.of(Kind.values()).stream()).forEach(changed::add);
        return changed;
    }

    @Override
    public String toString() {
        return name;
    }
}
