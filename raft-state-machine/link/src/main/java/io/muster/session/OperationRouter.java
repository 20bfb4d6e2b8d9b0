package io.muster.session;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.runtime.port.BrokerOperations;
import io.muster.runtime.port.Requester;
import io.muster.support.Timers;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands each broker operation to the gateway that should perform it, or to all, and their reports back. Thread-safe. */
final class OperationRouter implements BrokerOperations {
    private static final Logger LOG = LoggerFactory.getLogger(OperationRouter.class);

    /** Its lock makes one step of choosing gateways and sending to them, so that no lost gateway's operations are overlooked. */
    private final PendingOperations pending;

    private final GatewayChoice choice;
    private final GatewayPoll poll;

    OperationRouter(
            List<ConnectedGateway> gateways,
            Predicate<ConnectedGateway> missesBrokers,
            Timers timer,
            LocalShards shards) {
        this.pending = new PendingOperations(timer, shards);
        this.choice = new GatewayChoice(gateways, missesBrokers, pending);
        this.poll = new GatewayPoll(gateways, pending, timer);
    }

    @Override
    public void start(String groupId, BrokerOperation operation, Consumer<BrokerOutcome> report) {
        start(groupId, operation, Requester.UNKNOWN, report);
    }

    @Override
    public void start(String groupId, BrokerOperation operation, Requester requester, Consumer<BrokerOutcome> report) {
        if (operation instanceof BrokerOperation.Prioritize) {
            pending.prioritize(choice.gateways(), groupId, operation, requester, report);
            return;
        }
        if (operation instanceof BrokerOperation.AskGateways) {
            var _ = poll.askAll(groupId, operation).thenAccept(seen -> report.accept(new BrokerOutcome.Observed(seen)));
            return;
        }
        String failure;
        try {
            failure = tryStart(groupId, operation, requester, List.of(), report)
                    ? ""
                    : "no gateway is connected to the shard's leader";
        } catch (RuntimeException e) {
            LOG.atError().addKeyValue("groupId", groupId).setCause(e).log("a broker operation cannot be started");
            failure = "internal error: " + e;
        }
        if (!failure.isEmpty()) {
            report.accept(new BrokerOutcome.Unavailable(failure));
        }
    }

    @Override
    public boolean hasGateway() {
        return !choice.gateways().isEmpty();
    }

    void onReport(ConnectedGateway gateway, long operationId, BrokerOutcome outcome) {
        pending.onReport(gateway, operationId, outcome);
    }

    void onDisconnect(ConnectedGateway gateway) {
        poll.onDisconnect();
        failAll(gateway, "the gateway disconnected");
    }

    void failAll(ConnectedGateway gateway, String reason) {
        pending.failAll(gateway, reason);
    }

    /** @param asked the gateways that have had the operation */
    private boolean tryStart(
            String groupId,
            BrokerOperation operation,
            Requester requester,
            List<ConnectedGateway> asked,
            Consumer<BrokerOutcome> report) {
        synchronized (pending) {
            Optional<ConnectedGateway> chosen = choice.choose(asked);
            chosen.ifPresent(gateway -> pending.send(
                    gateway,
                    groupId,
                    operation,
                    requester,
                    operation instanceof BrokerOperation.FenceProducer fence
                            ? orAskNext(
                                    groupId,
                                    fence,
                                    Stream.concat(asked.stream(), Stream.of(gateway))
                                            .toList(),
                                    report)
                            : report));
            return chosen.isPresent();
        }
    }

    /** Only the gateway through which a producer ends its transactions knows its later epochs (ADR 29). */
    private Consumer<BrokerOutcome> orAskNext(
            String groupId,
            BrokerOperation.FenceProducer fence,
            List<ConnectedGateway> asked,
            Consumer<BrokerOutcome> report) {
        return outcome -> {
            if (!(outcome instanceof BrokerOutcome.Present || outcome instanceof BrokerOutcome.Unavailable)) {
                report.accept(outcome);
            } else if (!tryStart(groupId, fence, Requester.UNKNOWN, asked, report)) {
                LOG.atInfo()
                        .addKeyValue("groupId", groupId)
                        .addKeyValue("memberId", fence.producer().memberId())
                        .addKeyValue("transactionalId", fence.producer().transactionalId())
                        .log(
                                "a removed member's producer is not fenced, because no gateway can show that the open transaction is that member's");
                report.accept(outcome);
            }
        };
    }
}
