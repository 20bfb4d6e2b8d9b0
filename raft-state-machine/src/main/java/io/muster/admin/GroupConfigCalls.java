package io.muster.admin;

import io.grpc.Status;
import io.muster.core.GroupSnapshot;
import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.ClientText;
import io.muster.core.message.GroupCommand;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.GroupType;
import io.muster.rpc.Callers;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.AlterGroupConfigsRequest;
import io.muster.rpc.proto.AdminWire.AlterGroupConfigsRequest.Change;
import io.muster.rpc.proto.AdminWire.DescribeGroupConfigsResponse;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.GroupResponse;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Describes and alters group configs at the group's leader, whose defaults and bounds are the ones in force. */
record GroupConfigCalls(LocalGroups groups, LeaderCalls leaders) {
    private static final Set<String> OFFLOAD_CONFIGS =
            Set.of(GroupConfigs.CONSUMER_ASSIGNOR_OFFLOAD, GroupConfigs.STREAMS_ASSIGNOR_OFFLOAD);

    void addTo(MethodTable methods) {
        methods.addForGroup(AdminServiceGrpc.getDescribeGroupConfigsMethod(), this::describe)
                .add(AdminServiceGrpc.getAlterGroupConfigsMethod(), this::alter);
    }

    private CompletableFuture<GroupResponse> alter(AlterGroupConfigsRequest request) {
        // Only the first node sees the caller's certificate, so this check cannot wait for the leader.
        if (Callers.isLimited()) {
            request.getChangesList().forEach(GroupConfigCalls::requireNoEffectOnOthers);
        }
        return leaders.ask(
                AdminServiceGrpc.getAlterGroupConfigsMethod(),
                leaders.shardOf(request.getGroupId()),
                request,
                led -> groups.submit(decode(led)).thenApply(done -> GroupResponse.getDefaultInstance()));
    }

    private static void requireNoEffectOnOthers(Change change) {
        if (OFFLOAD_CONFIGS.contains(change.getName())
                && change.hasValue()
                && !Boolean.parseBoolean(change.getValue())) {
            throw Status.PERMISSION_DENIED
                    .withDescription("a certificate that is limited to groups may not turn off " + change.getName()
                            + ", because other groups would wait for the assignor")
                    .asRuntimeException();
        }
    }

    private static GroupCommand.AlterConfigs decode(AlterGroupConfigsRequest request) {
        if (request.getChangesCount() == 0) {
            throw AdminErrors.invalid("changes", "name at least one config to set or delete");
        }
        requireKafkaString("group_id", request.getGroupId());
        SortedMap<String, Optional<String>> changes = new TreeMap<>();
        for (Change change : request.getChangesList()) {
            String name = change.getName();
            if (!GroupConfigs.isKept(name)) {
                throw AdminErrors.invalid(
                        "changes",
                        "Muster keeps only the group configs consumer.* and streams.*, not '" + name
                                + "'. The brokers keep others, such as share.*: change those with kafka-configs.sh.");
            }
            if (changes.containsKey(name)) {
                throw AdminErrors.invalid("changes", name + " is named more than once");
            }
            requireKafkaString("changes", change.getValue());
            changes.put(name, change.hasValue() ? Optional.of(change.getValue()) : Optional.empty());
        }
        return new GroupCommand.AlterConfigs(request.getGroupId(), changes, false);
    }

    /** The gateways must be able to return what is stored in Kafka's protocol. */
    private static void requireKafkaString(String field, String text) {
        ClientLimit.STRING_BYTES.refusal(ClientText.utf8Length(text)).ifPresent(tooLong -> {
            throw AdminErrors.invalid(field, tooLong);
        });
    }

    private CompletableFuture<DescribeGroupConfigsResponse> describe(GroupRequest request) {
        return groups.snapshot(request.getGroupId()).thenApply(leader -> encode(leader.snapshot()));
    }

    private static DescribeGroupConfigsResponse encode(GroupSnapshot snapshot) {
        DescribeGroupConfigsResponse.Builder response = DescribeGroupConfigsResponse.newBuilder()
                .setMembers(snapshot.group().typed().members().size());
        Map<String, String> own = snapshot.group().configs();
        for (String name : GroupConfigs.all()) {
            if (own.containsKey(name)
                    || snapshot.group()
                            .typed()
                            .type()
                            .map(type -> applies(name, type))
                            .orElse(true)) {
                String standard =
                        GroupConfigs.defaultText(name, snapshot.context().config());
                response.addConfigsBuilder()
                        .setName(name)
                        .setValue(own.getOrDefault(name, standard))
                        .setDefaultValue(standard)
                        .setSetOnGroup(own.containsKey(name));
            }
        }
        return response.build();
    }

    private static boolean applies(String name, GroupType type) {
        return switch (type) {
            case CONSUMER -> !name.startsWith("streams.");
            case STREAMS -> !name.startsWith("consumer.");
        };
    }
}
