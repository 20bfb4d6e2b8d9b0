package io.muster.cli.groups;

import io.muster.admin.finding.ForeignClaimFindings;
import io.muster.admin.health.GroupOrder;
import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.groups.output.ExplainOutput;
import io.muster.cli.groups.output.GroupJson;
import io.muster.cli.groups.output.GroupTable;
import io.muster.cli.groups.output.GroupText;
import io.muster.core.value.GroupState;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.GroupType;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest.Order;
import io.muster.wire.AdminGroupCodec;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code groups list}, and its walk through the pages. */
final class GroupList {
    private static final int PAGE_SIZE = 2_000;
    private static final GroupType[] TYPES = {
        GroupType.GROUP_TYPE_CONSUMER, GroupType.GROUP_TYPE_STREAMS, GroupType.GROUP_TYPE_CLASSIC
    };

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only ids that begin with this.")
    private String prefix = "";

    @Option(names = "--contains", paramLabel = "TEXT", description = "Only ids that contain this.")
    private String contains = "";

    @Option(names = "--topic", paramLabel = "TOPIC", description = "Only groups that read this topic.")
    private String topic = "";

    @Option(
            names = "--type",
            split = ",",
            paramLabel = "TYPE",
            completionCandidates = TypeNames.class,
            description =
                    "Only these types: ${COMPLETION-CANDIDATES}. Default: all; with -o json all but classic, unless the node has health.allGroups.")
    private List<String> types = List.of();

    @Option(
            names = "--state",
            split = ",",
            paramLabel = "STATE",
            completionCandidates = StateNames.class,
            description = "Only these states: ${COMPLETION-CANDIDATES}.")
    private List<String> states = List.of();

    @Option(names = "--unhealthy", description = "Only groups with a problem or a warning.")
    private boolean unhealthyOnly;

    @Option(
            names = "--sort",
            paramLabel = "COLUMN",
            description =
                    "${COMPLETION-CANDIDATES}; the worst, largest or latest first. Default: health; with -o json, id.")
    private @Nullable Sort sort;

    @Option(names = "--limit", paramLabel = "COUNT", description = "Only the first groups. Default: all.")
    private int limit = Integer.MAX_VALUE;

    /** The values of {@code --sort}. */
    enum Sort {
        health(Order.ORDER_HEALTH),
        lag(Order.ORDER_LAG),
        behind(Order.ORDER_LAG_TIME),
        rebalance(Order.ORDER_LAST_REBALANCE),
        members(Order.ORDER_MEMBERS),
        id(Order.ORDER_UNSPECIFIED);

        private final Order order;

        Sort(Order order) {
            this.order = order;
        }
    }

    /** Groups in order, whether there are more than the limit allowed, how many are missing for lack of a sample, and which others are. */
    record Listing(
            List<GroupListing> groups, Set<Integer> missingShards, boolean more, int unsampled, List<String> gaps) {
        Listing only(List<GroupListing> some) {
            return new Listing(some, missingShards, more, unsampled, gaps);
        }
    }

    /** The values of {@code --type}. */
    static final class TypeNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(TYPES).map(GroupText::type).iterator();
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

    /** Checks the options, and returns the request for the first page. Programs that ask for nothing else get Muster's groups by id. */
    ListGroupsRequest request(AdminOptions options) {
        if (limit < 1) {
            throw options.usageError("--limit must be 1 or more, but is " + limit);
        }
        ListGroupsRequest.Builder request = ListGroupsRequest.newBuilder()
                .setIdPrefix(prefix)
                .setIdContains(contains)
                .setIncludeHealth(true)
                .setIncludeClassic(!options.isJson())
                .setIncludeWatched(true)
                .setTopic(topic.strip())
                .setIllOnly(unhealthyOnly)
                .setOrder(Objects.requireNonNullElse(sort, options.isJson() ? Sort.id : Sort.health).order)
                .setPageSize(Math.min(limit, PAGE_SIZE));
        for (String type : types) {
            request.addTypes(find(TYPES, "GROUP_TYPE_" + type)
                    .orElseThrow(() -> options.usageError("there is no --type " + type)));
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

    /** Muster's groups, those that it is about to adopt, and those that another cluster of its name has claimed. */
    static Listing claimed(AdminServiceBlockingStub stub) {
        Listing all = read(
                stub,
                ListGroupsRequest.newBuilder()
                        .setPageSize(PAGE_SIZE)
                        .setIncludeClassic(true)
                        .build(),
                Integer.MAX_VALUE);
        List<GroupListing> claimed = all.groups().stream()
                .filter(group -> !AdminGroupCodec.isAtBrokers(group)
                        || hasForeignClaim(group)
                        || group.getMigration().getAdoptionEnabled())
                .toList();
        return all.only(claimed);
    }

    static boolean hasForeignClaim(GroupListing group) {
        return ForeignClaimFindings.is(group.getHealth().getWorst());
    }

    /** Several pages are read by id and sorted here, because in another order a group may move between two pages. */
    private static Listing read(AdminServiceBlockingStub stub, ListGroupsRequest first, int limit) {
        ListGroupsRequest asked =
                limit > PAGE_SIZE ? first.toBuilder().clearOrder().build() : first;
        int wanted = asked.getOrder() == first.getOrder() ? limit : Integer.MAX_VALUE;
        List<GroupListing> groups = new ArrayList<>();
        Set<Integer> missing = new TreeSet<>();
        String token = "";
        AdminWire.ListGroupsResponse page;
        do {
            page = stub.listGroups(asked.toBuilder().setPageToken(token).build());
            groups.addAll(page.getGroupsList());
            missing.addAll(page.getMissingShardsList());

            token = page.getNextPageToken();
        } while (!token.isEmpty() && groups.size() < wanted);
        boolean needsSamples = first.getIllOnly() || !first.getTopic().isEmpty() || page.getAllGroups();
        int shownWithout =
                (int) groups.stream().filter(group -> !group.hasHealth()).count();
        groups.sort(GroupOrder.of(first.getOrder()));
        return new Listing(
                groups.subList(0, Math.min(limit, groups.size())),
                missing,
                !token.isEmpty() || groups.size() > limit,
                needsSamples ? page.getCounts().getUnsampled() - shownWithout : 0,
                page.getGapsList());
    }

    private static Output show(Listing listing) {
        List<GroupListing> groups = listing.groups();
        Set<Integer> missing = listing.missingShards();
        String text = GroupTable.of(groups);
        if (listing.more()) {
            text += System.lineSeparator() + "Not shown: the groups beyond --limit.";
        }
        if (listing.unsampled() > 0) {
            text += System.lineSeparator() + "Not shown: " + listing.unsampled() + " group(s) that have no sample yet.";
        }
        text += Output.missingShards("Not shown: the groups", missing);
        for (String gap : listing.gaps()) {
            text += System.lineSeparator() + ExplainOutput.wrap("", gap);
        }
        Json json = new Json()
                .putEach("groups", groups, GroupJson::listing)
                .put("missingShards", missing)
                .put("more", listing.more())
                .putIf(!listing.gaps().isEmpty(), "gaps", listing.gaps())
                .putIf(listing.unsampled() > 0, "unsampled", listing.unsampled());
        return new Output(text, json, missing.isEmpty() ? 0 : Output.INCOMPLETE_EXIT);
    }

    /** Accepts NotReady as well as NOT_READY, in any case. */
    private static <E extends Enum<E>> Optional<E> find(E[] values, String name) {
        return Stream.of(values)
                .filter(value -> value.name().replace("_", "").equalsIgnoreCase(name.replace("_", "")))
                .findAny();
    }
}
