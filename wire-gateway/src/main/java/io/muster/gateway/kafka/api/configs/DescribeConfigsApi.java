package io.muster.gateway.kafka.api.configs;

import io.muster.core.message.GroupCommand;
import io.muster.core.message.Response;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.CoordinatorConfig;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.api.common.GroupListLimits;
import io.muster.gateway.message.ErrorMapper;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import io.muster.support.Futures;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** DescribeConfigs: merges Muster's group configs into upstream's answer. */
record DescribeConfigsApi(CoordinatorConfig defaults, GroupConfigOwners owners) implements Api {
    private static final byte DEFAULT_CONFIG = 5;
    private static final byte GROUP_CONFIG = 8;

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        if (GroupConfigOwners.passesUnread(request)) {
            return Route.Forward.UNREAD;
        }
        DescribeConfigsRequestData asked = request.body(DescribeConfigsRequestData.class);
        List<DescribeConfigsResource> groups = asked.resources().stream()
                .filter(resource -> resource.resourceType() == GroupConfigOwners.GROUP)
                .toList();
        boolean anyUnknownType = asked.resources().stream()
                .anyMatch(
                        resource -> ConfigResource.Type.forId(resource.resourceType()) == ConfigResource.Type.UNKNOWN);
        if (groups.isEmpty() || anyUnknownType) {
            // Upstream answers no part of a request that it cannot fully parse.
            return Route.Forward.UNREAD;
        }
        Optional<Route> refusal = GroupListLimits.refusal(
                request,
                asked,
                groups.stream().map(DescribeConfigsResource::resourceName).toList());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        return Route.Answer.of(session.upstream()
                .call(ApiKeys.DESCRIBE_CONFIGS, request.version(), asked)
                .thenCompose(answer -> authorized((DescribeConfigsResponseData) answer, session))
                .thenCompose(answer -> withOwnConfigs(groups, session)
                        .thenCompose(own -> merged(own, answer, asked.includeSynonyms(), request, session))));
    }

    /** The groups whose configs Muster keeps. */
    private CompletableFuture<List<DescribeConfigsResource>> withOwnConfigs(
            List<DescribeConfigsResource> groups, ClientSession session) {
        return owners.ofBrokers(groups.stream().map(DescribeConfigsResource::resourceName), session)
                .thenApply(theirs -> groups.stream()
                        .filter(group -> !theirs.contains(group.resourceName()))
                        .toList());
    }

    /** Replaces the errors of a broker without group configs, by the client's permission to describe the cluster's configs. */
    private static CompletableFuture<DescribeConfigsResponseData> authorized(
            DescribeConfigsResponseData upstream, ClientSession session) {
        List<DescribeConfigsResult> unknown = upstream.results().stream()
                .filter(result -> result.resourceType() == GroupConfigOwners.GROUP
                        && result.errorCode() != Errors.NONE.code()
                        && !result.resourceName().isEmpty()
                        && !GroupConfigOwners.isFinal(result.errorCode(), session.upstream()))
                .toList();
        if (unknown.isEmpty()) {
            return CompletableFuture.completedFuture(upstream);
        }
        return session.permissions().mayDescribeClusterConfigs().thenApply(may -> {
            Errors error = may ? Errors.NONE : Errors.CLUSTER_AUTHORIZATION_FAILED;
            unknown.forEach(result -> result.setErrorCode(error.code()).setErrorMessage(error.message()));
            return upstream;
        });
    }

    /** Asks the coordinator once about each group that the client may see. */
    private CompletableFuture<ApiMessage> merged(
            List<DescribeConfigsResource> groups,
            DescribeConfigsResponseData upstream,
            boolean synonyms,
            KafkaRequest request,
            ClientSession session) {
        // Upstream answers about one name in the order of the request, which may name it more than once.
        Map<String, Deque<DescribeConfigsResource>> asked = new HashMap<>();
        groups.forEach(group -> asked.computeIfAbsent(group.resourceName(), name -> new ArrayDeque<>())
                .add(group));
        Map<String, CompletableFuture<Response>> own = new HashMap<>();
        List<CompletableFuture<Void>> merges = new ArrayList<>();
        for (DescribeConfigsResult result : upstream.results()) {
            Deque<DescribeConfigsResource> left = asked.get(result.resourceName());
            DescribeConfigsResource group =
                    result.resourceType() == GroupConfigOwners.GROUP && left != null ? left.poll() : null;
            if (group != null
                    && result.errorCode() == Errors.NONE.code()
                    && !group.resourceName().isEmpty()) {
                merges.add(own.computeIfAbsent(
                                group.resourceName(),
                                name -> session.ask(new GroupCommand.DescribeConfigs(name), request))
                        .thenAccept(response -> merge(result, group, response, synonyms)));
            }
        }
        return Futures.all(merges).thenApply(done -> upstream);
    }

    private void merge(
            DescribeConfigsResult result, DescribeConfigsResource asked, Response response, boolean synonyms) {
        if (!(response instanceof Response.Configs own)) {
            Response.Refused refused = Answers.refusal(response);
            result.setErrorCode(ErrorMapper.codeOf(refused.error()))
                    .setErrorMessage(refused.message())
                    .setConfigs(List.of());
            return;
        }
        Map<String, DescribeConfigsResourceResult> upstreams = new HashMap<>();
        result.configs().forEach(config -> upstreams.put(config.name(), config));
        List<DescribeConfigsResourceResult> configs = new ArrayList<>(result.configs());
        configs.removeIf(config -> GroupConfigs.isKept(config.name()));
        List<String> keys = asked.configurationKeys();
        GroupConfigs.described(own.configs().keySet(), defaults).stream()
                .filter(name -> keys == null || keys.isEmpty() || keys.contains(name))
                .forEach(name -> configs.add(config(name, own.configs(), upstreams.get(name), synonyms)));
        configs.sort(Comparator.comparing(DescribeConfigsResourceResult::name));
        result.setErrorCode(Errors.NONE.code()).setErrorMessage("").setConfigs(configs);
    }

    /**
     * One config as Kafka describes it.
     *
     * @param upstreams upstream's description of the same config, if any, which supplies the documentation
     */
    private DescribeConfigsResourceResult config(
            String name,
            SortedMap<String, String> own,
            @Nullable DescribeConfigsResourceResult upstreams,
            boolean withSynonyms) {
        String value = own.get(name);
        String standard = GroupConfigs.defaultText(name, defaults);
        List<DescribeConfigsSynonym> synonyms = new ArrayList<>();
        if (withSynonyms) {
            if (value != null) {
                synonyms.add(synonym(name, value, GROUP_CONFIG));
            }
            synonyms.add(synonym(GroupConfigs.brokerName(name), standard, DEFAULT_CONFIG));
        }
        return new DescribeConfigsResourceResult()
                .setName(name)
                .setValue(value == null ? standard : value)
                .setConfigSource(value == null ? DEFAULT_CONFIG : GROUP_CONFIG)
                .setConfigType(typeOf(name))
                .setSynonyms(synonyms)
                .setDocumentation(upstreams == null ? null : upstreams.documentation());
    }

    private static DescribeConfigsSynonym synonym(String name, String value, byte source) {
        return new DescribeConfigsSynonym().setName(name).setValue(value).setSource(source);
    }

    private static byte typeOf(String name) {
        return switch (GroupConfigs.get(name).type()) {
            case BOOLEAN -> 1;
            case STRING -> 2;
            case INT -> 3;
            case LONG -> 5;
            case LIST -> 7;
        };
    }
}
