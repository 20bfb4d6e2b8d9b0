package io.muster.core.state;

import io.muster.core.message.ClassicCommand;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberRequest;
import io.muster.core.value.member.ConnectionUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The uses of connections that one request is compared with.
 *
 * @param own the request's connection becomes the newest for these
 * @param borrowed the request must not be older than these either, but says nothing about them
 */
record RequestUses(List<ConnectionUse> own, List<ConnectionUse> borrowed) {
    private static final RequestUses NONE = new RequestUses(List.of(), List.of());

    static RequestUses of(TypedGroup group, MemberRequest request) {
        return switch (request) {
            case MemberHeartbeat heartbeat -> of(group, heartbeat);
            case ClassicCommand classic -> of(group, classic);
            case CommitCommand.Admit commit -> of(commit);
            case GroupCommand.RemoveMembers leave -> of(group, leave);
            case GroupCommand.ConnectionClosed closed -> leaving(closed.memberId());
            default -> leaving(((GroupCommand.ShortenSession) request).memberId());
        };
    }

    /** The leave of an unknown member counts, because its join may still be on its way. */
    private static RequestUses of(TypedGroup group, MemberHeartbeat heartbeat) {
        ConnectionUse use = new ConnectionUse(heartbeat.memberId(), ConnectionUse.HEARTBEATS);
        if (heartbeat.joins()) {
            return joining(group, use, heartbeat.instanceId());
        }
        return heartbeat.leaves() || group.find(use.memberId()).isPresent() ? only(use) : NONE;
    }

    private static RequestUses of(TypedGroup group, ClassicCommand command) {
        ConnectionUse use = new ConnectionUse(
                command.memberId(),
                command instanceof ClassicCommand.Heartbeat ? ConnectionUse.HEARTBEATS : ConnectionUse.CLASSIC_JOINS);
        if (command instanceof ClassicCommand.Join join) {
            // A join that names its member id replaces nobody: it is the instance's owner, or is refused.
            return joining(group, use, join.isNew() ? join.sender().instanceId() : null);
        }
        return group.find(use.memberId()).isPresent() ? only(use) : NONE;
    }

    private static RequestUses of(CommitCommand.Admit commit) {
        if (commit.kind() == CommitCommand.Kind.PLAIN) {
            return commit.memberId().isEmpty()
                    ? NONE
                    : only(new ConnectionUse(commit.memberId(), ConnectionUse.COMMITS));
        }
        String transactionalId = commit.committer().transactionalId();
        return transactionalId.isEmpty() ? NONE : only(ConnectionUse.ofProducer(commit.memberId(), transactionalId));
    }

    /** Any LeaveGroup but that of one classic member, by its member id, is an operator's. */
    private static RequestUses of(TypedGroup group, GroupCommand.RemoveMembers leave) {
        return leave.members().size() != 1
                ? NONE
                : group.find(leave.members().get(0).memberId())
                        .filter(GroupMember::isClassic)
                        .map(member -> leaving(member.id()))
                        .orElse(NONE);
    }

    /** A static member's join would replace the member that has its instance id now. */
    private static RequestUses joining(TypedGroup group, ConnectionUse use, @Nullable String instanceId) {
        List<ConnectionUse> own = new ArrayList<>(2);
        if (!use.memberId().isEmpty()) {
            own.add(use);
        }
        if (instanceId == null) {
            return new RequestUses(own, List.of());
        }
        own.add(ConnectionUse.ofInstance(instanceId));
        Optional<ConnectionUse> ofOwner = group.findStatic(instanceId)
                .map(owner -> new ConnectionUse(
                        owner.id(), owner.isClassic() ? ConnectionUse.CLASSIC_JOINS : ConnectionUse.HEARTBEATS));
        return new RequestUses(own, ofOwner.stream().toList());
    }

    private static RequestUses leaving(String memberId) {
        return new RequestUses(List.of(), List.of(new ConnectionUse(memberId, ConnectionUse.HEARTBEATS)));
    }

    private static RequestUses only(ConnectionUse use) {
        return new RequestUses(List.of(use), List.of());
    }
}
