package io.muster.admin.health;

import io.muster.core.value.Durations;
import io.muster.core.value.member.AddressRange;
import io.muster.rpc.proto.AdminWire.GroupLiveness;
import io.muster.rpc.proto.AdminWire.GroupLiveness.Member;
import io.muster.rpc.proto.AdminWire.GroupLiveness.Suspicion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Answers the probes of one group's members, from one sample. The first answer costs O(members), and later ones O(1). Thread-safe. */
public final class Liveness {
    private final GroupLiveness group;
    private final boolean hasSuspect;
    private volatile @Nullable Map<Name, List<Member>> byName;

    /** The ways in which a probe can name its member. */
    public enum Field {
        CLIENT_ID,
        HOST,
        INSTANCE_ID
    }

    public record Name(Field field, String value) {
        /** An IPv6 address has many spellings, and the brokers put a slash before each address. */
        public Name {
            if (field == Field.HOST) {
                value = value.substring(value.indexOf('/') + 1);
                value = value.contains(":")
                        ? AddressRange.parse(value.split("%", 2)[0])
                                .map(AddressRange::prefix)
                                .orElse(value)
                        : value;
            }
        }
    }

    /**
     * @param names what the member must all match; at least one
     * @param afterMillis how long the member may commit nothing; empty if there is no limit
     */
    public record Probe(String groupId, List<Name> names, OptionalLong afterMillis) {}

    public record Answer(boolean restart, String reason) {
        public static Answer runOn(String reason) {
            return new Answer(false, reason);
        }
    }

    public Liveness(GroupLiveness group) {
        this.group = group;
        hasSuspect = group.getMembersList().stream()
                .anyMatch(each -> each.getSuspicion() != Suspicion.SUSPICION_UNSPECIFIED);
    }

    public GroupLiveness message() {
        return group;
    }

    public boolean hasSuspect() {
        return hasSuspect;
    }

    public Answer answer(Probe probe) {
        Map<Name, List<Member>> index = index();
        List<Member> found = probe.names().stream()
                .map(name -> index.getOrDefault(name, List.of()))
                .min(Comparator.comparingInt(List::size))
                .orElseThrow()
                .stream()
                .filter(member -> namesOf(member).containsAll(probe.names()))
                .limit(2)
                .toList();
        if (found.size() != 1) {
            return Answer.runOn(
                    found.isEmpty() ? "unknown: the group has no such member" : "ambiguous: several members match");
        }
        Member member = found.getFirst();
        return switch (member.getSuspicion()) {
            case SUSPICION_STALLED ->
                new Answer(
                        true, "a partition has stalled while the member commits others, and no repair is left to try");
            case SUSPICION_DROPPED_OUT ->
                new Answer(true, "the member left records waiting, and has dropped out of the group");
            case SUSPICION_IDLE -> {
                String text = "the member has committed nothing for " + Durations.text(member.getIdleMillis())
                        + " while others advanced";
                yield member.getIdleMillis() >= probe.afterMillis().orElse(Long.MAX_VALUE)
                        ? new Answer(true, text)
                        : Answer.runOn("waiting: " + text + ", and may be in a long batch");
            }
            case SUSPICION_UNSPECIFIED, UNRECOGNIZED ->
                Answer.runOn(
                        group.getTooEarly()
                                ? "too early to tell: Muster has not seen the group commit"
                                : member.getExcuse().isEmpty() ? "ok" : "waiting: " + member.getExcuse());
        };
    }

    private Map<Name, List<Member>> index() {
        Map<Name, List<Member>> index = byName;
        if (index == null) {
            index = new HashMap<>();
            for (Member member : group.getMembersList()) {
                for (Name name : namesOf(member)) {
                    index.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(member);
                }
            }
            byName = index;
        }
        return index;
    }

    private static List<Name> namesOf(Member member) {
        return List.of(
                new Name(Field.CLIENT_ID, member.getClientId()),
                new Name(Field.HOST, member.getClientHost()),
                new Name(Field.INSTANCE_ID, member.getInstanceId()));
    }
}
