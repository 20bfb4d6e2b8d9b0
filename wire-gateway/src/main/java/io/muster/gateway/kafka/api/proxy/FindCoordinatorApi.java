package io.muster.gateway.kafka.api.proxy;

import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.CoordinatorAlias;
import io.muster.gateway.kafka.LiveBrokers;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.message.ClientSoftware;
import io.muster.gateway.message.ClientTrait;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.gateway.upstream.VirtualBrokers;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * FindCoordinator: upstream's answer with the gateway's addresses. Every port answers heartbeats, so a live broker can stand in for a
 * group's coordinator that is missing or silent, or if upstream cannot be asked.
 * {@link StuckClients} get an answer that makes them leave a lost gateway.
 */
final class FindCoordinatorApi implements Api {
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;
    private static final short FIRST_WITH_KEYS = 4;

    private final VirtualBrokers brokers;
    private final LiveBrokers live;
    private final StuckClients stuck;
    private final Predicate<String> isOwned;

    /** @param isOwned whether a group is Muster's */
    FindCoordinatorApi(LiveBrokers live, Predicate<String> isOwned) {
        this.isOwned = isOwned;
        this.brokers = live.brokers();
        this.live = live;
        this.stuck = new StuckClients(brokers.lostGateways());
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        FindCoordinatorRequestData asked = request.body(FindCoordinatorRequestData.class);
        boolean group = asked.keyType() == GROUP;
        ClientSoftware software = session.software().sending(ApiKeys.FIND_COORDINATOR, request.version());
        // A known client may be about to start a group of Muster's. For a group that Muster has, a substitute is the
        // truth.
        Predicate<String> takesSubstitute =
                key -> group && (software.has(ClientTrait.TAKES_ANY_COORDINATOR) || isOwned.test(key));
        Consumer<Coordinator> change = one -> {
            rewrite(one, takesSubstitute.test(one.key()), session);
            // Only tools ask for several keys at once.
            if (one.errorCode() == Errors.NONE.code()
                    && asked.coordinatorKeys().size() <= 1
                    && (group || asked.keyType() == TRANSACTION)) {
                BrokerAddress address = new BrokerAddress(one.host(), one.port());
                freeIfStuck(
                        one,
                        new StuckClients.Lookup(session.client(request), software, group, one.key(), address),
                        session);
            }
        };
        Route.Forward pass = Route.Forward.rewritten(AddressRewrites.rewrite(
                ApiKeys.FIND_COORDINATOR,
                request.version(),
                answer -> changeEach(asked, (FindCoordinatorResponseData) answer, request.version(), change)));
        return group ? pass.orWhenUnreachable(() -> here(asked, request.version(), takesSubstitute, session)) : pass;
    }

    private static boolean changeEach(
            FindCoordinatorRequestData asked,
            FindCoordinatorResponseData answer,
            short version,
            Consumer<Coordinator> change) {
        answer.coordinators().forEach(change);
        if (version < FIRST_WITH_KEYS) {
            Coordinator one = new Coordinator()
                    .setKey(asked.key())
                    .setErrorCode(answer.errorCode())
                    .setErrorMessage(answer.errorMessage())
                    .setNodeId(answer.nodeId())
                    .setHost(answer.host())
                    .setPort(answer.port());
            change.accept(one);
            answer.setErrorCode(one.errorCode())
                    .setErrorMessage(one.errorMessage())
                    .setNodeId(one.nodeId())
                    .setHost(one.host())
                    .setPort(one.port());
        }
        return true;
    }

    private void rewrite(Coordinator one, boolean takesSubstitute, ClientSession session) {
        if (one.errorCode() == Errors.NONE.code() && !one.host().isEmpty()) {
            brokers.learn(one.nodeId(), one.host(), one.port());
            int shown = takesSubstitute && isOutOfReach(one.nodeId(), session) ? alive(session) : one.nodeId();
            one.setNodeId(shown);
            show(one, shown, session);
        }
        if (takesSubstitute && one.errorCode() == Errors.COORDINATOR_NOT_AVAILABLE.code()) {
            one.setErrorCode(Errors.NONE.code()).setErrorMessage("").setNodeId(alive(session));
            show(one, alive(session), session);
        }
    }

    /** librdkafka is not served at the port of a dead broker. At that of a hung one, its commits keep their order only if it stays. */
    private boolean isOutOfReach(int brokerId, ClientSession session) {
        return session.software().has(ClientTrait.REPEATS_COMMITS)
                ? live.isKnownDead(brokerId)
                : live.isKnownSilent(brokerId);
    }

    /** Treats a coordinator without a gateway port as missing. */
    private void show(Coordinator one, int brokerId, ClientSession session) {
        Optional<BrokerAddress> here = brokers.advertisedTo(session.software(), brokerId);
        if (here.isPresent()) {
            one.setHost(here.get().host()).setPort(here.get().port());
        } else {
            refuse(one);
        }
    }

    private static void refuse(Coordinator one) {
        one.setErrorCode(Errors.COORDINATOR_NOT_AVAILABLE.code())
                .setErrorMessage(Errors.COORDINATOR_NOT_AVAILABLE.message())
                .setNodeId(-1)
                .setHost("")
                .setPort(-1);
    }

    private void freeIfStuck(Coordinator one, StuckClients.Lookup lookup, ClientSession session) {
        StuckClients.Remedy remedy = stuck.remedy(lookup, session.cachedCoordinators(), System.nanoTime());
        if (remedy == StuckClients.Remedy.REFUSAL) {
            refuse(one);
        } else if (remedy == StuckClients.Remedy.ALIAS) {
            // The client is known to reach this gateway.
            CoordinatorAlias alias =
                    new CoordinatorAlias(brokers.advertisedHere(one.nodeId()).orElse(lookup.answer()));
            one.setNodeId(alias.id())
                    .setHost(alias.address().host())
                    .setPort(alias.address().port());
            if (lookup.needsMetadata()) {
                session.cachedCoordinators().onAlias(alias, System.nanoTime());
            }
        }
    }

    /** The client's current broker or, if it is silent, a live one if there is any. */
    private int alive(ClientSession session) {
        return live.liveOrSame(session.brokerId());
    }

    private ApiMessage here(
            FindCoordinatorRequestData asked, short version, Predicate<String> takesSubstitute, ClientSession session) {
        FindCoordinatorResponseData answer = new FindCoordinatorResponseData();
        if (version >= FIRST_WITH_KEYS) {
            asked.coordinatorKeys().forEach(key -> answer.coordinators().add(new Coordinator().setKey(key)));
        }
        changeEach(asked, answer, version, one -> {
            refuse(one);
            rewrite(one, takesSubstitute.test(one.key()), session);
        });
        return answer;
    }
}
