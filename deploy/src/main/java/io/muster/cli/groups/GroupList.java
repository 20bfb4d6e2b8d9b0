package io.muster.cli.groups;

import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest;
import io.muster.wire.AdminGroupCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The filters of {@code groups list}, and its walk through the pages. */
final class GroupList {
    private static final int PAGE_SIZE = 5_000;
    private static final int INCOMPLETE_EXIT = 3;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only ids that begin with this.")
    private String prefix = "";

    @Option(names = "--contains", paramLabel = "TEXT", description = "Only ids that contain this.")
    private String contains = "";

    @Option(
            names = "--type",
            split = ",",
            paramLabel = "TYPE",
            completionCandidates = TypeNames.class,
            description = "Only these types: ${COMPLETION-CANDIDATES}.")
    private List<String> types = List.of();

    @Option(
            names = "--state",
            split = ",",
            paramLabel = "STATE",
            completionCandidates = StateNames.class,
            description = "Only these states: ${COMPLETION-CANDIDATES}.")
    private List<String> states = List.of();

    @Option(names = "--limit", paramLabel = "COUNT", description = "Only the first groups by id. Default: all.")
    private int limit = Integer.MAX_VALUE;

    /** Groups in the order of their ids, and whether there are more than the limit allowed. */
    record Listing(List<GroupListing> groups, Set<Integer> missingShards, boolean more) {}

    /** The values of {@code --type}. */
    static final class TypeNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(GroupType.values()).map(GroupType::kafkaName).iterator();
        }
    }

    /** The values of {@code --state}. */
    static final class StateNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(GroupState.values())
                    .filter(state -> state != GroupState.DEAD)
                    .map(GroupState::kafkaName)
                    .iterator();
        }
    }

    /** Checks the options, and returns the request for the first page. */
    ListGroupsRequest request(AdminOptions options) {
        if (limit < 1) {
            throw options.usageError("--limit must be 1 or more, but is " + limit);
        }
        ListGroupsRequest.Builder request = ListGroupsRequest.newBuilder()
                .setIdPrefix(prefix)
                .setIdContains(contains)
                .setPageSize(Math.min(limit, PAGE_SIZE));
        for (String type : types) {
            request.addTypes(AdminGroupCodec.encode(find(GroupType.values(), type)
                    .orElseThrow(() -> options.usageError("there is no --type " + type))));
        }
        for (String state : states) {
            request.addStates(find(GroupState.values(), state)
                    .orElseThrow(() -> options.usageError("there is no --state " + state))
                    .name());
        }
        return request.build();
    }

    Output fetch(AdminServiceBlockingStub stub, ListGroupsRequest first) {
        return show(read(stub, first, limit));
    }

    /** Every group, without a filter. */
    static Listing all(AdminServiceBlockingStub stub) {
        return read(stub, ListGroupsRequest.newBuilder().setPageSize(PAGE_SIZE).build(), Integer.MAX_VALUE);
    }

    private static Listing read(AdminServiceBlockingStub stub, ListGroupsRequest first, int limit) {
        List<GroupListing> groups = new ArrayList<>();
        Set<Integer> missing = new TreeSet<>();
        String token = "";
        do {
            AdminWire.ListGroupsResponse page =
                    stub.listGroups(first.toBuilder().setPageToken(token).build());
            page.getGroupsList().stream()
                    .filter(group -> AdminGroupCodec.passes(group, first))
                    .forEach(groups::add);
            missing.addAll(page.getMissingShardsList());
            token = page.getNextPageToken();
        } while (!token.isEmpty() && groups.size() < limit);
        groups.sort(Comparator.comparing(GroupListing::getGroupId));
        return new Listing(
                groups.subList(0, Math.min(limit, groups.size())), missing, !token.isEmpty() || groups.size() > limit);
    }

    private static Output show(Listing listing) {
        List<GroupListing> groups = listing.groups();
        Set<Integer> missing = listing.missingShards();
        Table table = new Table("GROUP", "TYPE", "STATE", "EPOCH", "MEMBERS");
        groups.forEach(group -> table.row(
                group.getGroupId(),
                GroupText.type(group.getType()),
                GroupText.state(group.getState()),
                group.getGroupEpoch(),
                group.getMembers()));
        String text = table.toString();
        if (listing.more()) {
            text += System.lineSeparator() + "Not shown: the groups beyond --limit.";
        }
        if (!missing.isEmpty()) {
            text += System.lineSeparator() + "Not shown: the groups of shard(s) " + missing
                    + ", whose leaders could not be asked.";
        }
        Json json = new Json()
                .putEach("groups", groups, GroupJson::listing)
                .put("missingShards", missing)
                .put("more", listing.more());
        return new Output(text, json, missing.isEmpty() ? 0 : INCOMPLETE_EXIT);
    }

    /** Accepts NotReady as well as NOT_READY, in any case. */
    private static <E extends Enum<E>> Optional<E> find(E[] values, String name) {
        return Stream.of(values)
                .filter(value -> value.name().replace("_", "").equalsIgnoreCase(name.replace("_", "")))
                .findAny();
    }
}
