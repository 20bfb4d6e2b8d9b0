package io.muster.gateway.kafka.api.configs;

import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.api.configs.AlterConfigsMessages.Outcome;
import io.muster.gateway.kafka.api.configs.AlterConfigsMessages.Resource;
import io.muster.gateway.kafka.api.configs.AlterConfigsMessages.Results;
import io.muster.gateway.kafka.api.configs.GroupConfigChange.Refusal;
import io.muster.gateway.kafka.message.KafkaRequest;
import io.muster.gateway.kafka.message.MalformedRequestException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Handles requests that alter configs: Muster's group configs go to Raft, everything else upstream. */
final class AlterConfigsPipeline {
    private static final Refusal NONE = new Refusal(Errors.NONE.code(), Optional.empty());
    private static final Refusal UNSAID = new Refusal(Errors.UNKNOWN_SERVER_ERROR.code(), Optional.empty());

    private final AlterConfigsMessages messages;
    private final KafkaRequest request;
    private final ClientSession session;
    private final GroupConfigChanges changes;

    private AlterConfigsPipeline(AlterConfigsMessages messages, KafkaRequest request, ClientSession session) {
        this.messages = messages;
        this.request = request;
        this.session = session;
        this.changes = new GroupConfigChanges(session, request);
    }

    /** Whether the request is too costly to decode, and need not be, because it names no group. */
    static boolean passesUnread(KafkaRequest request) throws MalformedRequestException {
        return request.bodyIfAffordable(ApiMessage.class).isEmpty()
                && request.elementsOf("resources")
                        .noneMatch(one -> one.get("resource_type").equals(GroupConfigChanges.GROUP));
    }

    /** @param messages read from the request */
    static Route route(
            AlterConfigsMessages messages, GroupConfigOwners owners, KafkaRequest request, ClientSession session) {
        List<GroupConfigChange> groups = GroupConfigRules.refusingDuplicates(messages.groupChanges());
        return groups.isEmpty()
                ? Route.Forward.UNREAD
                : Route.Answer.of(owners.ofBrokers(groups.stream().map(GroupConfigChange::groupId), session)
                        .thenCompose(
                                theirs -> new AlterConfigsPipeline(messages, request, session).answer(groups, theirs)));
    }

    private CompletableFuture<ApiMessage> answer(List<GroupConfigChange> groups, Set<String> brokersGroups) {
        return Answers.all(groups.stream()
                        .filter(change -> !brokersGroups.contains(change.groupId()))
                        .map(changes::checked)
                        .toList())
                .thenCompose(checked -> upstream(checked, brokersGroups)
                        .thenCompose(said -> made(checked, said).thenApply(own -> messages.write(merged(own, said)))));
    }

    private CompletableFuture<Results> upstream(List<GroupConfigChange> checked, Set<String> brokersGroups) {
        Set<String> refused = checked.stream()
                .filter(change -> change.refusal().isPresent())
                .map(GroupConfigChange::groupId)
                .collect(Collectors.toSet());
        return messages.forUpstream(refused, brokersGroups)
                .map(left -> session.upstream()
                        .call(request.api(), request.version(), left)
                        .thenApply(messages::read))
                .orElseGet(() -> CompletableFuture.completedFuture(Results.NONE));
    }

    private CompletableFuture<List<Outcome>> made(List<GroupConfigChange> checked, Results said) {
        Map<Resource, Outcome> outcomes = said.byResource();
        return Answers.all(
                checked.stream().map(change -> made(change, outcomes)).toList());
    }

    private CompletableFuture<Outcome> made(GroupConfigChange change, Map<Resource, Outcome> said) {
        Resource group = new Resource(GroupConfigChanges.GROUP, change.groupId());
        return changes.made(
                        change,
                        Optional.ofNullable(said.get(group))
                                .map(Outcome::result)
                                .orElse(UNSAID),
                        messages.validateOnly())
                .thenApply(refusal -> new Outcome(group, refusal.orElse(NONE)));
    }

    /** In the order of the request. */
    private Results merged(List<Outcome> own, Results upstream) {
        Map<Resource, Outcome> outcomes = upstream.byResource();
        own.forEach(outcome -> outcomes.put(outcome.resource(), outcome));
        return new Results(
                messages.resources().stream()
                        .flatMap(one -> Stream.ofNullable(outcomes.get(one)))
                        .toList(),
                upstream.throttleTimeMillis());
    }
}
