package io.muster.admin.groups;

import io.grpc.Status;
import io.muster.admin.call.AbsentGroupRoom;
import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.LeaderCalls;
import io.muster.admin.call.LocalGroups;
import io.muster.admin.call.MethodTable;
import io.muster.core.GroupSnapshot;
import io.muster.core.assignor.task.TaskAssignors;
import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.ClientText;
import io.muster.core.message.GroupCommand;
import io.muster.core.state.GroupConfigUpdates;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.GroupError;
import io.muster.core.value.assignment.AssignorChoice;
import io.muster.rpc.Callers;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.AlterGroupConfigsRequest;
import io.muster.rpc.proto.AdminWire.AlterGroupConfigsRequest.Change;
import io.muster.rpc.proto.AdminWire.DescribeGroupConfigsResponse;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.GroupResponse;
import io.muster.rpc.transport.ErrorDetails;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Describes and alters group configs at the group's leader, whose defaults and bounds are the ones in force. */
public record GroupConfigCalls(LocalGroups groups, LeaderCalls leaders, AbsentGroupRoom room) {
    private static final Set<String> OFFLOAD_CONFIGS =
            Set.of(GroupConfigs.CONSUMER_ASSIGNOR_OFFLOAD, GroupConfigs.STREAMS_ASSIGNOR_OFFLOAD);

    public void addTo(MethodTable methods) {
        methods.addForGroup(AdminServiceGrpc.getDescribeGroupConfigsMethod(), this::describe)
                .add(AdminServiceGrpc.getAlterGroupConfigsMethod(), this::alter);
    }

    private GroupResponse alter(AlterGroupConfigsRequest request) {
        // Only the first node sees the caller's certificate, so this check cannot wait for the leader.
        if (Callers.isLimited()) {
            request.getChangesList().forEach(GroupConfigCalls::requireNoEffectOnOthers);
        }
        return leaders.askForGroup(
                AdminServiceGrpc.getAlterGroupConfigsMethod(),
                Callers.isLimited()
                        ? request.toBuilder()
                                .setLimitedPrefix(AbsentGroupRoom.prefixOf(request.getGroupId()))
                                .build()
                        : request,
                this::alterHere);
    }

    private GroupResponse alterHere(AlterGroupConfigsRequest request) {
        GroupCommand.AlterConfigs alter = decode(request);
        alter.changes()
                .getOrDefault(GroupConfigs.STREAMS_ASSIGNOR_NAME, Optional.empty())
                .ifPresent(name -> requireAssignor(alter.groupId(), name.trim()));
        boolean onlyDeletes = alter.changes().values().stream().allMatch(Optional::isEmpty);
        room.submit(alter, onlyDeletes ? "" : request.getLimitedPrefix());
        return GroupResponse.getDefaultInstance();
    }

    /** The decision would answer in Kafka's words, which name only Kafka's assignor. */
    private void requireAssignor(String groupId, String name) {
        AssignorChoice<?> choice =
                TaskAssignors.of(groups.snapshot(groupId).snapshot().context().config());
        if (!choice.offers(name)) {
            throw ErrorDetails.error(
                    Status.INVALID_ARGUMENT.withDescription(GroupConfigUpdates.unknownAssignor(name, choice.names())),
                    GroupError.INVALID_CONFIG.name(),
                    ErrorDetails.resource("group", groupId));
        }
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
            List<String> meant = Stream.of("consumer." + name, "streams." + name)
                    .filter(GroupConfigs.all()::contains)
                    .toList();
            if (!meant.isEmpty()) {
                throw AdminErrors.invalid(
                        "changes",
                        "a group config begins with the group's type. Did you mean " + String.join(" or ", meant)
                                + "?");
            }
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

    private DescribeGroupConfigsResponse describe(GroupRequest request) {
        return encode(groups.snapshot(request.getGroupId()).snapshot());
    }

    private static DescribeGroupConfigsResponse encode(GroupSnapshot snapshot) {
        DescribeGroupConfigsResponse.Builder response = DescribeGroupConfigsResponse.newBuilder()
                .setMembers(snapshot.group().typed().members().size());
        Map<String, String> own = snapshot.group().configs();
        for (String name : GroupConfigs.all()) {
            boolean applies = snapshot.group()
                    .typed()
                    .type()
                    .map(type -> type == GroupConfigs.get(name).groupType())
                    .orElse(true);
            if (own.containsKey(name) || applies) {
                String standard =
                        GroupConfigs.defaultText(name, snapshot.context().config());
                response.addConfigsBuilder()
                        .setName(name)
                        .setValue(own.getOrDefault(name, standard))
                        .setDefaultValue(standard)
                        .setIgnored(!applies)
                        .setSetOnGroup(own.containsKey(name));
            }
        }
        return response.build();
    }
}
