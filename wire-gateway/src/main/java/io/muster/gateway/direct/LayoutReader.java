package io.muster.gateway.direct;

import static io.muster.gateway.direct.BrokerLayout.OFFSETS_TOPIC;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.gateway.broker.metadata.BrokerIdentityCheck;
import io.muster.gateway.config.DirectListener;
import io.muster.gateway.direct.BrokerLayout.DescribedBroker;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.gateway.upstream.UpstreamException;
import io.muster.gateway.upstream.UpstreamVersions;
import io.muster.support.Futures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.MetadataResponse;

/** Reads the {@link BrokerLayout} as Muster's own principal, and remembers what each broker said last. For one thread, which it blocks. */
public final class LayoutReader {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final short FIRST_METADATA_BY_ID = 12;

    /** A busy broker misses one probe now and then. */
    private static final int FAILED_PROBES_TO_CLOSE = 2;

    private final DirectListener listener;
    private final ListenerProtocols protocols;
    private final KnownBrokers known;
    private final BrokerCalls calls;
    private final UpstreamVersions versions = new UpstreamVersions();
    private final BrokerIdentityCheck identities;
    private final SortedMap<Integer, DescribedBroker> described = new TreeMap<>();

    /** The brokers that have been listed ever since a good answer. Any other is asked again. */
    private final Set<Node> current = new HashSet<>();

    /** How many probes in a row have not reached a broker's direct listener. The client's thread changes it during a read. */
    private final Map<Integer, Integer> failedProbes = new ConcurrentHashMap<>();

    public LayoutReader(BrokerClient client, DirectListener listener, ListenerProtocols protocols) {
        this.listener = listener;
        this.protocols = protocols;
        this.known = client.brokers();
        this.calls = new BrokerCalls(client, TIMEOUT_MILLIS);
        this.identities = new BrokerIdentityCheck(client, versions);
    }

    /** Makes the next read ask every broker, because a quick restart goes unnoticed. */
    public void markStale() {
        current.clear();
    }

    /** Whether the last probe did not reach the broker's direct listener. Connections that were made before may still work. */
    boolean isUnreached(int brokerId) {
        return failedProbes.containsKey(brokerId);
    }

    /** @throws UpstreamException if no broker answers */
    public BrokerLayout read() throws UpstreamException {
        MetadataResponse metadata =
                UpstreamException.await(known.askAny(broker -> calls.metadata(broker, List.of(OFFSETS_TOPIC))));
        SortedMap<Integer, Node> live = new TreeMap<>();
        metadata.brokers().forEach(broker -> live.put(broker.id(), broker));
        List<String> unknown = refresh(live, String.valueOf(metadata.clusterId()));
        MetadataResponseTopic topic = metadata.data().topics().find(OFFSETS_TOPIC);
        if (topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code()) {
            unknown.add("the principal lacks DESCRIBE on the topic " + OFFSETS_TOPIC);
        } else if (topic.partitions().isEmpty()) {
            unknown.add(OFFSETS_TOPIC + " does not exist yet");
        }
        topic.partitions().sort(Comparator.comparingInt(partition -> partition.partitionIndex()));
        return new BrokerLayout(listener, live, new TreeMap<>(described), topic.partitions(), unknown);
    }

    /** Asks the brokers side by side, and returns why some are still unknown. */
    private List<String> refresh(Map<Integer, Node> live, String clusterId) {
        current.removeIf(broker -> !broker.equals(live.get(broker.id())));
        described
                .keySet()
                .removeIf(
                        id -> !live.containsKey(id) && known.brokers().stream().noneMatch(broker -> broker.id() == id));
        failedProbes.keySet().retainAll(described.keySet());
        Map<Node, CompletableFuture<DescribedBroker>> answers = new LinkedHashMap<>();
        live.values().stream()
                .filter(broker -> !current.contains(broker))
                .forEach(broker -> answers.put(
                        broker, settingsOf(broker).thenCompose(settings -> check(broker, settings, clusterId))));
        List<String> unknown = new ArrayList<>();
        answers.forEach((broker, answer) -> {
            try {
                DescribedBroker found = UpstreamException.await(answer);
                if (found.served() || found.fault().isEmpty()) {
                    current.add(broker);
                }
                if (!isExcused(broker.id(), found)) {
                    described.put(broker.id(), found);
                }
            } catch (UpstreamException e) {
                if (!described.containsKey(broker.id()) || e.getCause() instanceof ClusterAuthorizationException) {
                    unknown.add("the listeners of broker " + broker.id() + " cannot be read: " + e.getMessage());
                }
            }
        });
        return unknown;
    }

    /** Whether a failed probe changes nothing yet. */
    private boolean isExcused(int brokerId, DescribedBroker found) {
        DescribedBroker before = described.get(brokerId);
        return failedProbes.getOrDefault(brokerId, FAILED_PROBES_TO_CLOSE) < FAILED_PROBES_TO_CLOSE
                && before != null
                && before.served()
                && before.settings().equals(found.settings());
    }

    private CompletableFuture<ListenerSettings> settingsOf(Node broker) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.BROKER.id())
                        .setResourceName(broker.idString())
                        .setConfigurationKeys(ListenerSettings.KEYS)));
        return calls.call(broker, new DescribeConfigsRequest.Builder(request), DescribeConfigsResponse.class)
                .thenApply(response -> {
                    var result = response.data().results().get(0);
                    if (result.errorCode() == Errors.CLUSTER_AUTHORIZATION_FAILED.code()) {
                        throw new ClusterAuthorizationException("the principal lacks DESCRIBE_CONFIGS on the cluster");
                    }
                    Errors.forCode(result.errorCode()).maybeThrow();
                    return new ListenerSettings(
                            listener.name(),
                            new BrokerAddress(broker.host(), broker.port()),
                            result.configs().stream()
                                    .filter(config -> config.value() != null
                                            && !config.value().isBlank())
                                    .collect(Collectors.toMap(config -> config.name(), config -> config.value())));
                });
    }

    private CompletableFuture<DescribedBroker> check(Node broker, ListenerSettings settings, String clusterId) {
        boolean coordinator = settings.advertised().filter(listener::includes).isPresent();
        Optional<String> fault = faultIn(settings, coordinator);
        if (fault.isPresent() || !coordinator) {
            failedProbes.remove(broker.id());
            return completedFuture(new DescribedBroker(settings, false, fault));
        }
        String unreachable = "is not reached on " + listener.name() + ": ";
        return identities
                .mismatch(
                        new Node(
                                broker.id(),
                                broker.host(),
                                settings.bound().orElseThrow().port()),
                        clusterId)
                .thenApply(mismatch -> mismatch.map(unreachable::concat).or(() -> tooOld(broker.id())))
                .whenComplete((found, failure) -> {
                    if (failure == null || UpstreamException.isRefusedLogin(failure)) {
                        failedProbes.remove(broker.id());
                    } else {
                        failedProbes.merge(broker.id(), 1, Integer::sum);
                    }
                })
                // A closed port sends clients to another gateway. A refused login may concern only Muster.
                .handle((found, failure) -> failure == null
                        ? new DescribedBroker(settings, found.isEmpty(), found)
                        : new DescribedBroker(
                                settings,
                                UpstreamException.isRefusedLogin(failure),
                                Optional.of(
                                        unreachable + Futures.unwrap(failure).getMessage())));
    }

    private Optional<String> faultIn(ListenerSettings settings, boolean coordinator) {
        if (settings.isInternal()) {
            return Optional.of(
                    "uses " + listener.name()
                            + " for brokers, controllers or Muster's own requests; direct records need a listener of their own");
        }
        if (settings.bound().isEmpty() || settings.advertised().isEmpty()) {
            return Optional.of("does not advertise the listener " + listener.name());
        }
        String protocol = coordinator ? protocols.ofCoordinators() : protocols.ofOthers();
        return settings.protocol().equals(protocol)
                ? Optional.empty()
                : Optional.of("has %s on %s, but %s with %s"
                        .formatted(
                                settings.protocol(),
                                listener.name(),
                                coordinator ? "the gateways connect to it" : "its clients connect to the gateways",
                                protocol));
    }

    /** The gateways' ordinary ports make up for this, but a broker that clients reach directly does not. */
    private Optional<String> tooOld(int brokerId) {
        return versions.of(brokerId)
                .filter(supported ->
                        supported.apiKeys().find(ApiKeys.METADATA.id).maxVersion() < FIRST_METADATA_BY_ID)
                .map(supported -> "cannot look up topics by id, which needs Kafka 3.1 or later");
    }
}
