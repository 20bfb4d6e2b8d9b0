package io.muster.cli.groups;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.AdminSteps;
import io.muster.cli.client.CommandFailure;
import io.muster.cli.client.FailoverClient;
import io.muster.cli.client.Json;
import io.muster.cli.groups.output.ConstraintOutput;
import io.muster.core.value.GroupError;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.Constraint;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.support.Printable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Gives one group back to the brokers through its leader, step by step. */
final class GroupRelease {

    private static final String NL = System.lineSeparator();

    private final AdminWire.GroupRequest request;
    private final boolean awaitsMembers;
    private boolean accepted;

    /** As they were before the last attempt. The release ends them. */
    private List<Constraint> pauses = List.of();

    GroupRelease(String groupId, boolean awaitsMembers) {
        this.request = AdminSteps.request(groupId);
        this.awaitsMembers = awaitsMembers;
    }

    /** Releases all groups that the nodes list. */
    static Output all(FailoverClient nodes, boolean awaitsMembers, Consumer<String> progress) {
        GroupList.Listing listing = nodes.read(GroupList::claimed);
        Set<String> foreign = listing.groups().stream()
                .filter(GroupList::hasForeignClaim)
                .map(AdminWire.GroupListing::getGroupId)
                .collect(Collectors.toSet());
        Map<String, GroupRelease> releases = new TreeMap<>();
        Output output = new BulkRemoval(
                        new BulkRemoval.Verb("Releasing", "Released"),
                        id -> foreign.contains(id)
                                ? GroupRelease::refuseForeignClaim
                                : releases.computeIfAbsent(id, any -> new GroupRelease(id, awaitsMembers))::step,
                        progress)
                .run(nodes, listing);
        Output named = withEndedPauses(output, releases.values());
        return new Output(
                named.text() + NL + "The nodes release only their own groups. To remove the claims of a cluster"
                        + " that lost its data, use --bootstrap-server and --cluster.",
                named.value(),
                named.exitCode());
    }

    private static Optional<String> refuseForeignClaim(AdminServiceBlockingStub stub) {
        throw new CommandFailure("Another cluster of this name has claimed it.");
    }

    /** Returns once the group is released, and reports what it waits for meanwhile. */
    Output run(AdminServiceBlockingStub stub, Consumer<String> progress) {
        progress.accept("Releasing group " + request.getGroupId() + ".");
        String reported = "";
        for (Optional<String> awaited = step(stub); awaited.isPresent(); awaited = step(stub)) {
            if (!awaited.get().equals(reported)) {
                reported = awaited.get();
                progress.accept(reported);
            }
            if (!AdminSteps.pause(stub)) {
                endedPauses().forEach(pause -> progress.accept(text(pause)));
                throw new CommandFailure("group " + request.getGroupId() + " was not released within --timeout");
            }
        }
        String groupId = request.getGroupId();
        return withEndedPauses(
                new Output("Group " + groupId + " is the brokers' again.", new Json().put("released", groupId)),
                List.of(this));
    }

    /** @param output its value is a {@link Json} */
    private static Output withEndedPauses(Output output, Collection<GroupRelease> releases) {
        StringBuilder text = new StringBuilder(output.text());
        List<Json> ended = new ArrayList<>();
        for (GroupRelease release : releases) {
            for (Constraint pause : release.endedPauses()) {
                text.append(NL).append(release.text(pause));
                ended.add(ConstraintOutput.json(pause).put("groupId", release.request.getGroupId()));
            }
        }
        return new Output(text.toString(), ((Json) output.value()).put("endedPauses", ended), output.exitCode());
    }

    private List<Constraint> endedPauses() {
        return accepted ? pauses : List.of();
    }

    private String text(Constraint pause) {
        return Printable.line("Ended in group " + request.getGroupId() + ": " + pause.getSummary());
    }

    /**
     * Returns what the release still waits for, or empty if it is complete.
     *
     * @throws CommandFailure if the group has members, and they are not to be waited for
     */
    Optional<String> step(AdminServiceBlockingStub stub) {
        accepted = accepted || tryRelease(stub);
        return accepted ? awaitedDowngrade(stub) : Optional.of(obstacle(stub.describeGroup(request)));
    }

    /** Returns false after a refusal, which means that Muster still owns the group. */
    private boolean tryRelease(AdminServiceBlockingStub stub) {
        try {
            pauses = readPauses(stub);
            var _ = stub.releaseGroup(request);
            return true;
        } catch (StatusRuntimeException e) {
            // An earlier attempt, whose answer was lost, may have released it.
            accepted = e.getStatus().getCode() == Status.Code.NOT_FOUND;
            String reason = ErrorDetails.reasonOf(e);
            boolean hasMembers = reason.equals(GroupError.NON_EMPTY_GROUP.name());
            if (hasMembers && !awaitsMembers) {
                throw new CommandFailure(
                        "The group is not empty. Stop its clients; --wait waits until they have left.");
            }
            if (!hasMembers && !reason.equals(GroupError.COORDINATOR_NOT_AVAILABLE.name())) {
                throw e;
            }
            return false;
        }
    }

    /** A group that is gone keeps those that it had last. */
    private List<Constraint> readPauses(AdminServiceBlockingStub stub) {
        return AdminSteps.tryCall(() -> stub.listConstraints(request), Status.Code.NOT_FOUND)
                .map(list -> list.getConstraintsList().stream()
                        .map(AdminWire.ConstraintProgress::getConstraint)
                        .filter(constraint -> constraint.getKind() == Constraint.Kind.KIND_PAUSE)
                        .toList())
                .orElse(pauses);
    }

    /** A group of classic members is gone once each has asked to rejoin. */
    private Optional<String> awaitedDowngrade(AdminServiceBlockingStub stub) {
        return AdminSteps.tryCall(() -> stub.describeGroup(request), Status.Code.NOT_FOUND)
                .filter(GroupRelease::isDowngrading)
                .map(group -> group.getWaiting(0));
    }

    /** A consumer group waits for nothing but a migration. */
    private static boolean isDowngrading(GroupDetails group) {
        return group.getType() == AdminWire.GroupType.GROUP_TYPE_CONSUMER && group.getWaitingCount() > 0;
    }

    private static String obstacle(GroupDetails group) {
        return group.getMembersCount() > 0
                ? "Waiting for " + group.getMembersCount() + " member(s) to leave."
                : "Waiting for the brokers. The claim: " + group.getClaim().getDetail();
    }
}
