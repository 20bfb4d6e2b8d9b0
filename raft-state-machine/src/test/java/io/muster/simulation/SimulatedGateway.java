package io.muster.simulation;

import io.muster.core.message.CommitCommand;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.core.value.ClaimIdentity;
import io.muster.core.value.GroupError;
import io.muster.core.value.ShardTime;
import io.muster.simulation.ClaimChecks.JoinStage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A gateway: brings commits to their coordinator and then upstream, in order for each connection. It stands still at times. */
final class SimulatedGateway {
    private static final int MOST_TRIES = 8;
    private static final int RETRY_MILLIS = 200;

    /** Far longer than in the product, and never ended early: safety must not depend on either (ADR 4). */
    private static final int STANDING_MILLIS = 8_000;

    private final VirtualTime time;
    private final SimulatedCluster cluster;
    private final ClassicGateway classic;
    private long stoppedUntil;
    private int lastAdmission;
    private int lastConnection;
    private ShardTime heard = ShardTime.NONE;
    private final int id;

    SimulatedGateway(int id, VirtualTime time, SimulatedCluster cluster) {
        this.id = id;
        this.time = time;
        this.cluster = cluster;
        this.classic = new ClassicGateway(this, time, cluster);
    }

    int id() {
        return id;
    }

    ClassicGateway classic() {
        return classic;
    }

    /** The process stands still, with whatever it has in hand. */
    void stop(long millis) {
        stoppedUntil = Math.max(stoppedUntil, time.now() + millis);
    }

    /** Runs the task after the delay, or when the process goes on after that. */
    void after(long delayMillis, Runnable task) {
        time.after(delayMillis, () -> {
            if (time.now() < stoppedUntil) {
                after(stoppedUntil - time.now(), task);
            } else {
                task.run();
            }
        });
    }

    /** A leader tells at which time it has recorded a connection. */
    void told(ShardTime recorded) {
        after(1 + (time.chance(10) ? time.pick(3_000) : time.pick(3)), () -> {
            heard = recorded.hasReached(heard) ? recorded : heard;
        });
    }

    /** An admission that the coordinator granted. */
    private record Admission(CommitCommand.Admit asked, ClaimIdentity identity, long standsUntil) {
        boolean covers(Commit commit) {
            CommitCommand.Admit next = commit.asked().apply(new Asking(asked.admissionId(), asked.connection()));
            return next.committer().equals(asked.committer())
                    && asked.partitions().containsAll(next.partitions());
        }
    }

    Connection connect() {
        return new Connection();
    }

    /** What a gateway adds to a commit: names, and how long ago the connection was opened. */
    record Asking(String admissionId, MemberRequest.Connection connection) {}

    /**
     * A commit as its client sends it.
     *
     * @param asked what to ask the coordinator
     * @param ofClassicMember whether the brokers may know its member
     */
    record Commit(
            String groupId,
            boolean ofClassicMember,
            UnaryOperator<String> producer,
            Function<Asking, CommitCommand.Admit> asked,
            Map<CommitCommand.TopicPartition, BrokersGroup.Offset> offsets,
            Consumer<Boolean> answer) {}

    /** One client's connection. What it has read it carries out, even if the client is gone. */
    final class Connection {
        private final Deque<Commit> commits = new ArrayDeque<>();
        private final String connectionId = "c" + id + "-" + lastConnection++;
        private final long openedAt = time.now();
        private final List<ShardTime> heardBefore = List.of(heard);
        private boolean busy;
        private boolean reset;
        private Admission standing;

        long openedAt() {
            return openedAt;
        }

        MemberRequest.Connection asOfNow() {
            return new MemberRequest.Connection(connectionId, time.now() - openedAt, heardBefore);
        }

        void commit(Commit commit) {
            commits.add(commit);
            after(1 + time.pick(5), this::next);
        }

        private void next() {
            if (!busy && !commits.isEmpty()) {
                busy = true;
                Commit commit = commits.remove();
                if (standing != null && standing.covers(commit)) {
                    Admission reused = standing;
                    standing = null;
                    time.trace("gateway %d reuses %s", id, reused.asked().admissionId());
                    sendSoon(commit, reused, MOST_TRIES);
                } else {
                    endStanding();
                    ask(commit, MOST_TRIES);
                }
            }
        }

        private void end(Commit commit, boolean done) {
            busy = false;
            time.after(1 + time.pick(5), () -> commit.answer().accept(done));
            next();
        }

        /** Whether the gateway has ended it: its client has to come by another one. */
        boolean isReset() {
            return reset;
        }

        private void ask(Commit commit, int tries) {
            String admission = "a" + id + "-" + lastAdmission++;
            CommitCommand.Admit admit = commit.asked().apply(new Asking(admission, asOfNow()));
            if (commit.ofClassicMember() && !classic.owns(commit.groupId())) {
                pass(commit, admit);
                return;
            }
            time.trace("gateway %d asks for %s of %s by %s", id, admission, commit.groupId(), connectionId);
            JoinStage stage = cluster.upstream().group(commit.groupId()).joinStage();
            cluster.ask(admit, response -> {
                cluster.checks().claims().commitJudged(admit, stage, response);
                after(time.pick(3), () -> judged(commit, admit, response, tries));
            });
        }

        private void pass(Commit commit, CommitCommand.Admit admit) {
            after(
                    time.chance(4) ? time.pick(15_000) : time.pick(10),
                    () -> end(
                            commit,
                            cluster.upstream()
                                    .commitAsMember(admit, commit.producer().apply(""), commit.offsets())));
        }

        private void judged(Commit commit, CommitCommand.Admit admit, Response response, int tries) {
            time.trace("gateway %d hears of %s: %s", id, admit.admissionId(), response);
            if (response instanceof Response.CommitAdmitted admitted) {
                if (commit.ofClassicMember()) {
                    cluster.checks()
                            .migrations()
                            .count(MigrationChecks.Reached.COMMITS_OF_CLASSIC_MEMBERS_UNDER_THE_CLAIM);
                }
                boolean stands = admit.kind() == CommitCommand.Kind.PLAIN && time.chance(30);
                sendSoon(
                        commit,
                        new Admission(admit, admitted.identity(), stands ? time.now() + STANDING_MILLIS : 0),
                        tries);
            } else if (commit.ofClassicMember()
                    && response instanceof Response.CommitRefused refused
                    && !refused.claimed()) {
                pass(commit, admit);
            } else if (Retries.passes(response) && tries > 1) {
                after(RETRY_MILLIS, () -> ask(commit, tries - 1));
            } else {
                reset |= response instanceof Response.CommitRefused refused
                        && refused.error() == GroupError.CONNECTION_SUPERSEDED;
                end(commit, false);
            }
        }

        private void sendSoon(Commit commit, Admission admission, int tries) {
            after(time.chance(4) ? time.pick(15_000) : time.pick(10), () -> send(commit, admission, tries));
        }

        private void keep(Admission admission) {
            standing = admission;
            after(admission.standsUntil() - time.now(), () -> {
                if (admission.equals(standing)) {
                    endStanding();
                }
            });
        }

        private void endStanding() {
            if (standing != null) {
                settle(standing, false);
                standing = null;
            }
        }

        private void settle(Admission admission, boolean refused) {
            if (time.chance(4)) {
                return;
            }
            CompletableFuture<Response> unused = cluster.submit(new CommitCommand.Settled(
                    admission.asked().groupId(), admission.asked().admissionId(), refused));
        }

        private void send(Commit commit, Admission admission, int tries) {
            ClaimIdentity identity = admission.identity();
            Consumer<UpstreamCoordinator.CommitEnd> heard = end -> after(1 + time.pick(10), () -> {
                boolean refused = end == UpstreamCoordinator.CommitEnd.CLAIM_REFUSED;
                if (!refused && time.now() < admission.standsUntil()) {
                    keep(admission);
                } else {
                    settle(admission, refused);
                }
                if (refused && tries > 1) {
                    ask(commit, tries - 1);
                } else {
                    end(commit, end == UpstreamCoordinator.CommitEnd.STORED);
                }
            });
            String producer = commit.producer().apply("");
            if (producer.isEmpty()) {
                cluster.upstream().commit(commit.groupId(), identity, commit.offsets(), heard);
            } else {
                cluster.upstream().commitInTransaction(commit.groupId(), identity, producer, commit.offsets(), heard);
            }
        }
    }

    /** Which refusals are for a reason that passes. */
    private static final class Retries {
        static boolean passes(Response response) {
            if (response instanceof Response.CommitRefused refused) {
                // What is not Muster's goes to the brokers as it is, who do not know its member.
                return refused.claimed() && refused.error() == GroupError.COORDINATOR_NOT_AVAILABLE;
            }
            return response instanceof Response.Refused refused
                    && (refused.error() == io.muster.core.value.GroupError.NOT_COORDINATOR
                            || refused.error() == io.muster.core.value.GroupError.COORDINATOR_NOT_AVAILABLE);
        }
    }
}
