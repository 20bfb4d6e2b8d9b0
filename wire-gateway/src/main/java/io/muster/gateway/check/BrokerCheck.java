package io.muster.gateway.check;

import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.UpstreamProbe;
import io.muster.gateway.broker.UpstreamProbe.BrokerAnswer;
import io.muster.gateway.check.BrokerReport.Finding;
import io.muster.gateway.check.BrokerReport.Verdict;
import io.muster.gateway.check.ClaimRequirements.Requirement;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.upstream.UpstreamException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;

/** One run of all checks, on a topic and a group that it creates and deletes. */
public final class BrokerCheck {
    /** How the scratch name begins by default. */
    public static final String DEFAULT_PREFIX = "muster-check-";

    private final UpstreamConfig config;
    private final String prefix;
    private final String scratchName;

    /** @param prefix of the scratch name, which ends in a random id */
    public BrokerCheck(UpstreamConfig config, String prefix) {
        this.config = config;
        this.prefix = prefix;
        this.scratchName = prefix + UUID.randomUUID();
    }

    /** The name of the topic, the group and the transactional id. */
    public String scratchName() {
        return scratchName;
    }

    /**
     * Blocks for about two of the brokers' initial rebalance delays.
     *
     * @param cancelled once it holds, the remaining checks are skipped and only the clean-up follows
     * @throws CannotCheckException if no broker answers, a right is missing or the topic cannot be created
     */
    public BrokerReport run(BooleanSupplier cancelled) throws CannotCheckException {
        BrokerAnswer broker = firstAnswer();
        List<String> servers = Stream.concat(Stream.of(broker.address()), config.bootstrapServers().stream())
                .distinct()
                .toList();
        UpstreamConfig reachable = new UpstreamConfig(servers, config.clusterName(), config.clientProperties());
        try (BrokerClient client = new BrokerClient(reachable);
                ScratchGroup group = new ScratchGroup(client, scratchName)) {
            ScratchResources resources = new ScratchResources(group);
            create(resources);
            List<Finding> findings = new ArrayList<>();
            try {
                for (Requirement requirement :
                        new ClaimRequirements(new ScratchClaims(client, scratchName), group).all()) {
                    findings.add(
                            cancelled.getAsBoolean()
                                    ? skipped(requirement, "The run was cancelled", "")
                                    : check(requirement, findings));
                }
            } finally {
                findings.add(cleanUp(resources));
            }
            return new BrokerReport(broker.clusterId(), scratchName, findings);
        }
    }

    private BrokerAnswer firstAnswer() throws CannotCheckException {
        try {
            return UpstreamProbe.firstAnswer(config);
        } catch (UpstreamException e) {
            throw new CannotCheckException(String.valueOf(e.getMessage()));
        }
    }

    private void create(ScratchResources resources) throws CannotCheckException {
        try {
            List<String> missing = resources.missingRights();
            if (!missing.isEmpty()) {
                throw new CannotCheckException("the principal lacks " + String.join(", ", missing)
                        + ". The check needs CREATE, READ and DELETE on topics, READ and DELETE on groups,"
                        + " and WRITE on transactional ids, with the prefix " + prefix + ". Nothing was created.");
            }
            resources.create();
        } catch (KafkaException failure) {
            List<String> left = resources.delete();
            throw new CannotCheckException("topic " + scratchName + " cannot be created: " + failure.getMessage()
                    + (left.isEmpty() ? "" : " This may be left: " + String.join(", ", left)));
        }
    }

    private Finding check(Requirement requirement, List<Finding> earlier) {
        if (!earlier.isEmpty() && earlier.get(0).verdict() != Verdict.OK) {
            return skipped(requirement, "It needs the claim", "");
        }
        try {
            return new Finding(requirement.name(), Verdict.OK, requirement.run().get(), "");
        } catch (Violation violation) {
            return new Finding(
                    requirement.name(),
                    requirement.otherwise(),
                    String.valueOf(violation.getMessage()),
                    requirement.advice());
        } catch (KafkaException failure) {
            boolean lacksRight = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                    .anyMatch(TransactionalIdAuthorizationException.class::isInstance);
            return lacksRight
                    ? skipped(
                            requirement,
                            "The principal lacks WRITE on the transactional id",
                            "Grant it for the prefix " + prefix + " if applications commit in transactions.")
                    : skipped(requirement, "A request failed: " + failure.getMessage(), "Run the check again.");
        }
    }

    private static Finding skipped(Requirement requirement, String why, String advice) {
        return new Finding(requirement.name(), Verdict.SKIPPED, why, advice);
    }

    private static Finding cleanUp(ScratchResources resources) {
        List<String> left = resources.delete();
        return left.isEmpty()
                ? new Finding("cleanup", Verdict.OK, "The scratch topic and group are deleted", "")
                : new Finding(
                        "cleanup",
                        Verdict.WARNING,
                        "Not deleted: " + String.join(", ", left),
                        "Delete that with Kafka's tools.");
    }
}
