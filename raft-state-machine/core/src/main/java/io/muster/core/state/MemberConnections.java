package io.muster.core.state;

import io.muster.core.message.Arrival;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.MemberRequest.Connection;
import io.muster.core.state.KnownConnections.Newest;
import io.muster.core.value.member.ConnectionId;
import io.muster.core.value.member.ConnectionUse;
import io.muster.core.value.member.RecordedConnection;
import io.muster.core.value.member.RecordedConnections;
import io.muster.core.value.member.ShardTime;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Tracks each member's newest connection for each {@link ConnectionUse}. A request on an older one was given up by its client, and
 * delayed, for example by a paused gateway.
 *
 * <p>The ids of two connections to one gateway show their order. Otherwise one leader compares their ages. Its successor knows only the
 * connections in the log. It accepts another one that was provably opened later, and refuses the rest; a live client then reconnects
 * (ADR 4).
 */
public final class MemberConnections {
    /** How long a request or an announcement may take between a gateway and the leader without counting as delayed. */
    private static final int TRANSIT_MILLIS = 500;

    private final GroupDraft draft;
    private final Connection connection;
    private final long arrivedAtMillis;

    /** A delayed request makes its connection look younger than it is, never older. */
    private final long openedAtMillis;

    private MemberConnections(GroupDraft draft, Connection connection, long arrivedAtMillis) {
        this.draft = draft;
        this.connection = connection;
        this.arrivedAtMillis = arrivedAtMillis;
        this.openedAtMillis = arrivedAtMillis - connection.ageMillis();
    }

    /** Whether the member has used a connection that was opened later, or may have; otherwise this is its newest from now on. */
    public static boolean isSuperseded(GroupDraft draft, MemberRequest request, long arrivedAtMillis) {
        MemberConnections connections = new MemberConnections(draft, request.connection(), arrivedAtMillis);
        if (request.connection().isKnown()) {
            return !connections.accept(RequestUses.of(draft.group().typed(), request));
        }
        if (request instanceof MemberHeartbeat heartbeat) {
            connections.markConnected(heartbeatsOf(heartbeat.memberId()));
        }
        return false;
    }

    /**
     * Notes that a connection is closed, unless its member is gone or has another one. A leader that knows none takes this one.
     *
     * @param report not {@linkplain #isSuperseded superseded}
     * @return whether the member is {@linkplain #disconnectedAtMillis disconnected} now, and was not before
     */
    public static boolean markClosed(GroupDraft draft, GroupCommand.ConnectionClosed report, long arrivedAtMillis) {
        return report.connection().isKnown()
                && draft.findMember(report.memberId()).isPresent()
                && new MemberConnections(draft, report.connection(), arrivedAtMillis)
                        .markClosed(heartbeatsOf(report.memberId()));
    }

    /** When this leader was told that the member's client closed its connection; empty if it was not, or has had a heartbeat since. */
    public static Optional<Long> disconnectedAtMillis(GroupDraft draft, String memberId) {
        return draft.memory()
                .connections()
                .ofHeartbeats(memberId)
                .filter(Newest::isClosed)
                .map(Newest::closedAtMillis);
    }

    private static ConnectionUse heartbeatsOf(String memberId) {
        return new ConnectionUse(memberId, ConnectionUse.HEARTBEATS);
    }

    /** Writes the connection of an accepted request to the log, unless it is there, so that the next leader knows it too. */
    public static void record(GroupDraft draft, MemberRequest request) {
        if (!request.connection().isKnown()) {
            return;
        }
        for (ConnectionUse use : RequestUses.of(draft.group().typed(), request).own()) {
            draft.memory()
                    .connections()
                    .newest()
                    .find(use)
                    .filter(newest -> newest.id().equals(request.connection().id()))
                    .ifPresent(newest -> record(draft, use, newest));
        }
    }

    /**
     * Has the log say whether a commit may be in flight that is on no member's recorded connection, such as one of Muster's own. It keeps
     * that as a connection of the empty member id.
     */
    public static void setUnrecordedCommits(GroupDraft draft, boolean possible) {
        if (possible != hasUnrecordedCommits(draft.group())) {
            draft.emit(unrecordedCommits(possible, draft.context().time()));
        }
    }

    /** The record that {@link #setUnrecordedCommits} writes. */
    public static CommonRecord unrecordedCommits(boolean possible, ShardTime time) {
        RecordedConnection any = new RecordedConnection(possible ? "any" : "", time);
        return new CommonRecord.CommitConnectionSet("", RecordedConnections.NONE.with(ConnectionUse.COMMITS, any));
    }

    /** Whether the log shows a commit of any present member. Costs O(members). */
    public static boolean anyMemberCommits(Group group) {
        return group.typed().members().all().stream()
                .flatMap(member -> recordedOf(group, member.id()).byPurpose().keySet().stream())
                .anyMatch(purpose -> new ConnectionUse("", purpose).isForOffsets());
    }

    private static boolean hasUnrecordedCommits(Group group) {
        return !recordedOf(group, "").byPurpose().isEmpty();
    }

    /** Whether the log shows that whatever this commit could overtake, under any leader, has taken the same connection before it. */
    public static boolean isOnlyOneOnRecord(Group group, KnownConnections known, CommitCommand.Admit commit) {
        List<ConnectionUse> uses = RequestUses.of(group.typed(), commit).own();
        if (uses.isEmpty() || hasUnrecordedCommits(group)) {
            return false;
        }
        ConnectionUse use = uses.get(0);
        String id = commit.connection().id();
        RecordedConnections recorded = recordedOf(group, commit.memberId());
        for (String purpose : recorded.byPurpose().keySet()) {
            if (!purpose.equals(use.purpose()) && new ConnectionUse("", purpose).isForOffsets()) {
                return false;
            }
        }
        return recorded.find(use.purpose()).filter(each -> each.id().equals(id)).isPresent()
                && known.newest()
                        .find(use)
                        .filter(newest -> !newest.id().equals(id))
                        .isEmpty();
    }

    /** Whether the member sends its heartbeats on another connection than this commit's, or also commits in transactions. */
    public static boolean usesOthers(Group group, KnownConnections known, CommitCommand.Admit commit) {
        RecordedConnections recorded = recordedOf(group, commit.memberId());
        return recorded.byPurpose().keySet().stream().anyMatch(ConnectionUse::isOfProducer)
                || known.ofHeartbeats(commit.memberId())
                        .map(Newest::id)
                        .or(() -> recorded.find(ConnectionUse.HEARTBEATS)
                                .or(() -> recorded.find(ConnectionUse.CLASSIC_JOINS))
                                .map(RecordedConnection::id))
                        .filter(id -> !id.equals(commit.connection().id()))
                        .isPresent();
    }

    /** The id of the connection on record, if admitting this commit would replace it. */
    public static Optional<String> replacedOnRecord(GroupDraft draft, CommitCommand.Admit commit) {
        return RequestUses.of(draft.group().typed(), commit).own().stream()
                .findFirst()
                .flatMap(use -> recordedOf(draft.group(), use.memberId()).find(use.purpose()))
                .map(RecordedConnection::id)
                .filter(id -> !id.equals(commit.connection().id()));
    }

    /**
     * Records the connections of answered joins, and of heartbeats that get a new epoch. Other heartbeats cause no write, but take part in
     * one that the decision makes anyway.
     */
    public static void recordAnswered(GroupDraft draft, List<Arrival> arrivals) {
        boolean writes = draft.recordCount() > 0;
        for (int index = 0; index < arrivals.size(); index++) {
            Command command = arrivals.get(index).command();
            boolean joins = command instanceof ClassicCommand.Join
                    || (command instanceof MemberHeartbeat heartbeat && heartbeat.joins());
            boolean takesPart = writes && (command instanceof MemberHeartbeat || command instanceof ClassicCommand);
            if ((joins || takesPart || getsNewEpoch(draft, command)) && draft.isAnswered(index)) {
                record(draft, (MemberRequest) command);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // A group that has not changed is the same object.
    private static boolean getsNewEpoch(GroupDraft draft, Command command) {
        TypedGroup before = draft.before().typed();
        return draft.group().typed() != before
                && command instanceof MemberHeartbeat heartbeat
                && !draft.findMember(heartbeat.memberId())
                        .map(GroupMember::epoch)
                        .equals(before.find(heartbeat.memberId()).map(GroupMember::epoch));
    }

    private static void record(GroupDraft draft, ConnectionUse use, Newest newest) {
        RecordedConnections before = recordedOf(draft.group(), use.memberId());
        if (draft.findMember(use.memberId()).isEmpty()
                || before.find(use.purpose())
                        .filter(recorded -> recorded.id().equals(newest.id()))
                        .isPresent()) {
            return;
        }
        RecordedConnections after =
                before.with(use.purpose(), new RecordedConnection(newest.id(), newest.firstUsedAt()));
        if (!after.equals(before)) {
            draft.emit(new CommonRecord.CommitConnectionSet(use.memberId(), after));
        }
    }

    private static RecordedConnections recordedOf(Group group, String memberId) {
        return group.commitConnections().find(memberId).orElse(RecordedConnections.NONE);
    }

    private boolean markClosed(ConnectionUse use) {
        if (!known().newest().containsKey(use)) {
            becomeNewest(use);
        }
        Optional<Newest> open =
                known().newest().find(use).filter(newest -> newest.id().equals(connection.id()) && !newest.isClosed());
        open.ifPresent(newest -> remember(known().with(use, newest.closedAt(arrivedAtMillis))));
        return open.isPresent();
    }

    /** A heartbeat that names no connection does not replace a closed one, but shows that the member is there. */
    private void markConnected(ConnectionUse use) {
        known().newest()
                .find(use)
                .filter(Newest::isClosed)
                .ifPresent(newest -> remember(known().with(use, newest.closedAt(Newest.OPEN))));
    }

    private boolean accept(RequestUses uses) {
        if (uses.own().stream().anyMatch(this::isSupersededFor)
                || uses.borrowed().stream().anyMatch(this::isSupersededFor)) {
            // Whatever the gateway has missed, the client's next connection must be accepted.
            remember(known().announcing(draft.context().time()));
            return false;
        }
        uses.own().forEach(this::becomeNewest);
        return true;
    }

    private boolean isSupersededFor(ConnectionUse use) {
        if (use.purpose().equals(ConnectionUse.HEARTBEATS) && wasReplacedForClassicJoins(use.memberId())) {
            return true;
        }
        Optional<Newest> newest = known().newest().find(use);
        return newest.isPresent()
                ? isOlderThan(newest.get(), use)
                : recorded(use)
                        .filter(recorded -> isOlderThan(recorded.id(), use, () -> mayBeOlderThan(recorded)))
                        .isPresent();
    }

    /** A classic member that has rejoined on a new connection may not have sent a heartbeat on it yet. */
    private boolean wasReplacedForClassicJoins(String memberId) {
        return known().newest()
                .find(new ConnectionUse(memberId, ConnectionUse.CLASSIC_JOINS))
                .filter(newest -> newest.replacedId().equals(connection.id()))
                .isPresent();
    }

    private boolean isOlderThan(Newest newest, ConnectionUse use) {
        return connection.id().equals(newest.replacedId())
                || isOlderThan(
                        newest.id(),
                        use,
                        () -> openedAtMillis < newest.openedAtMillis() - toleranceMillis(use)
                                || onlyLooksNewerThan(newest));
    }

    /** @param estimate decides unless one gateway took both connections, further apart than the tolerance */
    private boolean isOlderThan(String otherId, ConnectionUse use, BooleanSupplier estimate) {
        if (connection.id().equals(otherId)) {
            return false;
        }
        long laterMicros = ConnectionId.microsBetween(otherId, connection.id());
        return Math.abs(laterMicros) > 1_000 * toleranceMillis(use) ? laterMicros < 0 : estimate.getAsBoolean();
    }

    /** Ages are off by the time in transit. A member may move to a connection of about the same age, but its commits may not. */
    private static long toleranceMillis(ConnectionUse use) {
        return use.isForOffsets() ? 0 : TRANSIT_MILLIS;
    }

    /** If the connection were really so young, its gateway would have received the time of the newest one's first use. */
    private boolean onlyLooksNewerThan(Newest newest) {
        return openedAtMillis > newest.firstUsedAtMillis() + TRANSIT_MILLIS
                && connection.wasOpenedBeforeReceiving(newest.firstUsedAt());
    }

    /** A time that was restored from a backup may be ahead of the leader's own, and then no gateway can have received it. */
    private boolean mayBeOlderThan(RecordedConnection recorded) {
        ShardTime time = recorded.recordedAt();
        if (connection.wasOpenedAfter(time)) {
            return false;
        }
        return openedAtMillis < known().completeSinceMillis()
                || (connection.wasOpenedBeforeReceiving(time)
                        && draft.context().time().hasReached(time));
    }

    private void becomeNewest(ConnectionUse use) {
        Optional<Newest> newest = known().newest().find(use);
        GroupMembers<?> members = draft.group().typed().members();
        if (newest.isPresent() && newest.get().id().equals(connection.id())) {
            if (openedAtMillis < newest.get().openedAtMillis()) {
                remember(known().with(use, newest.get().openedAt(openedAtMillis)));
            }
        } else if (use.memberId().length() <= ConnectionUse.MAX_NAME_LENGTH
                || members.find(use.memberId()).isPresent()) {
            String replacedId = newest.map(Newest::id)
                    .or(() -> recorded(use).map(RecordedConnection::id))
                    .filter(id -> !id.equals(connection.id()))
                    .orElse("");
            ShardTime now = draft.context().time();
            remember(known().boundedFor(members)
                    .with(
                            use,
                            new Newest(connection.id(), openedAtMillis, arrivedAtMillis, now, replacedId, Newest.OPEN))
                    .announcing(now));
        }
    }

    private Optional<RecordedConnection> recorded(ConnectionUse use) {
        return recordedOf(draft.group(), use.memberId()).find(use.purpose());
    }

    private KnownConnections known() {
        return draft.memory().connections();
    }

    private void remember(KnownConnections next) {
        draft.remember(draft.memory().withConnections(next));
    }
}
