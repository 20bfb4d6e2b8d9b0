package io.muster.gateway.broker.listing;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.gateway.broker.BatchedQuery;
import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.CoordinatorLookup;
import io.muster.gateway.broker.claim.ClaimMetadata;
import io.muster.gateway.broker.claim.GroupInspector;
import io.muster.gateway.upstream.UpstreamException;
import io.muster.session.CoordinatedGroups;
import io.muster.support.Futures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.common.requests.ConsumerGroupDescribeResponse;
import org.apache.kafka.common.requests.StreamsGroupDescribeRequest;
import org.apache.kafka.common.requests.StreamsGroupDescribeResponse;
import org.jspecify.annotations.Nullable;

/** Lists and describes groups as Muster's own principal, on connections that no claim uses. */
public final class CoordinatedGroupReader implements CoordinatedGroups {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int GROUPS_PER_REQUEST = 250;

    /** The questions of this long go into one request. */
    private static final long LINGER_MILLIS = 100;

    private final BrokerClient client;
    private final BrokerCalls calls;
    private final CoordinatorLookup coordinators;
    private final GroupLister lister;
    private final boolean onlyLooks;

    // Confined to the client's thread.
    private final Map<Node, Queries> queries = new HashMap<>();
    private CompletableFuture<Void> lingered = completedFuture(null);

    /** The three requests that describe groups, at one broker. Each knows only the groups of its own type. */
    private record Queries(GroupInspector classic, BatchedQuery<Answer> consumer, BatchedQuery<Answer> streams) {}

    private record Answer(short errorCode, @Nullable Description group) {
        Optional<Description> found() {
            return exists(errorCode) ? Optional.ofNullable(group) : Optional.empty();
        }
    }

    /** @param onlyLooks whether the brokers must not even create their offsets topic for it */
    public CoordinatedGroupReader(BrokerClient client, boolean onlyLooks) {
        this.onlyLooks = onlyLooks;
        this.client = client;
        this.calls = new BrokerCalls(client, TIMEOUT_MILLIS, TIMEOUT_MILLIS);
        this.coordinators = new CoordinatorLookup(client, client.brokers());
        this.lister = new GroupLister(client, calls);
    }

    @Override
    public CompletableFuture<GroupIds> list() {
        return lister.classicConsumers();
    }

    @Override
    public CompletableFuture<GroupIds> listAll() {
        return lister.all();
    }

    @Override
    public CompletableFuture<Optional<Description>> describe(String groupId) {
        if (lister.isShareGroup(groupId)) {
            return CompletableFuture.failedFuture(
                    new UpstreamException("it is a share group; use kafka-share-groups.sh"));
        }
        return atCoordinator(
                groupId,
                broker -> broker.classic()
                        .describe(groupId)
                        .thenApply(group -> new Answer(
                                        group.errorCode(),
                                        GroupInspector.isDead(group) ? null : DescribedGroups.of(group))
                                .found())
                        .thenCompose(found -> orElse(found, broker.consumer(), groupId))
                        .thenCompose(found -> orElse(found, broker.streams(), groupId)));
    }

    private static CompletableFuture<Optional<Description>> orElse(
            Optional<Description> found, BatchedQuery<Answer> next, String groupId) {
        return found.isPresent() ? completedFuture(found) : next.ask(groupId).thenApply(Answer::found);
    }

    /** Muster's principal has claimed no group that it may not describe. */
    @Override
    public CompletableFuture<Optional<String>> markOf(String groupId, String claimName) {
        return atCoordinator(
                        groupId,
                        broker -> broker.classic().describe(groupId).thenApply(group -> markIn(group, claimName)))
                .exceptionallyCompose(failure -> Futures.unwrap(failure) instanceof DeniedException
                        ? completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }

    private static Optional<String> markIn(DescribedGroup group, String claimName) {
        return exists(group.errorCode())
                ? GroupInspector.staticMember(group, claimName)
                        .map(member -> ClaimMetadata.markIn(member.memberMetadata()))
                : Optional.empty();
    }

    /** Asking for a coordinator would create the offsets topic in a cluster that has never had a group. */
    private <T> CompletableFuture<Optional<T>> atCoordinator(
            String groupId, Function<Queries, CompletableFuture<Optional<T>>> ask) {
        return (onlyLooks ? lister.hasGroups() : completedFuture(true))
                .thenCompose(hasGroups ->
                        client.submit(() -> hasGroups ? coordinatorOf(groupId).thenCompose(ask) : absent(groupId)));
    }

    private CompletableFuture<Queries> coordinatorOf(String groupId) {
        return linger().thenCompose(due -> coordinators.find(groupId)).handle((coordinator, failure) -> {
            if (failure != null) {
                Throwable cause = Futures.unwrap(failure);
                throw cause.getCause() instanceof GroupAuthorizationException
                        ? groupDenied()
                        : new CompletionException(cause);
            }
            coordinators.forget(groupId);
            return at(coordinator);
        });
    }

    /** Any broker says whether the group may only be hidden. */
    private <T> CompletableFuture<Optional<T>> absent(String groupId) {
        return client.brokers()
                .askAny(broker -> at(broker).classic().describe(groupId))
                .thenApply(group -> {
                    if (group.errorCode() == Errors.GROUP_AUTHORIZATION_FAILED.code()) {
                        throw groupDenied();
                    }
                    return Optional.empty();
                });
    }

    private CompletableFuture<Void> linger() {
        if (lingered.isDone()) {
            lingered = client.after(LINGER_MILLIS);
        }
        return lingered;
    }

    private Queries at(Node node) {
        return queries.computeIfAbsent(
                node,
                broker -> new Queries(
                        new GroupInspector(client, broker),
                        query((ids, answers) -> calls.call(
                                        broker,
                                        new ConsumerGroupDescribeRequest.Builder(
                                                new ConsumerGroupDescribeRequestData().setGroupIds(ids)),
                                        ConsumerGroupDescribeResponse.class)
                                .thenAccept(response -> response.data()
                                        .groups()
                                        .forEach(group -> answers.put(
                                                group.groupId(),
                                                new Answer(group.errorCode(), DescribedGroups.of(group)))))),
                        query((ids, answers) -> calls.call(
                                        broker,
                                        new StreamsGroupDescribeRequest.Builder(
                                                new StreamsGroupDescribeRequestData().setGroupIds(ids)),
                                        StreamsGroupDescribeResponse.class)
                                .thenAccept(response -> response.data()
                                        .groups()
                                        .forEach(group -> answers.put(
                                                group.groupId(),
                                                new Answer(group.errorCode(), DescribedGroups.of(group))))))));
    }

    /** A broker without the request has no groups of its type. */
    private BatchedQuery<Answer> query(BiFunction<List<String>, Map<String, Answer>, CompletableFuture<?>> request) {
        return new BatchedQuery<>(client, GROUPS_PER_REQUEST, ids -> {
            Map<String, Answer> answers = new HashMap<>();
            ids.forEach(id -> answers.put(id, new Answer(Errors.UNSUPPORTED_VERSION.code(), null)));
            return request.apply(ids, answers).handle((done, failure) -> {
                if (failure != null && !(Futures.unwrap(failure) instanceof UnsupportedVersionException)) {
                    throw new CompletionException(Futures.unwrap(failure));
                }
                return answers;
            });
        });
    }

    /** Throws if the answer does not tell. */
    private static boolean exists(short errorCode) {
        Errors error = Errors.forCode(errorCode);
        return switch (error) {
            case NONE -> true;
            case GROUP_ID_NOT_FOUND, UNSUPPORTED_VERSION -> false;
            case GROUP_AUTHORIZATION_FAILED -> throw groupDenied();
            case TOPIC_AUTHORIZATION_FAILED -> throw new DeniedException("a topic of the group");
            default -> throw new CompletionException(new UpstreamException("the broker answers " + error.name()));
        };
    }

    private static DeniedException groupDenied() {
        return new DeniedException("the group");
    }
}
