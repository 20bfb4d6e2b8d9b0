package io.muster.cluster.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.cluster.kit.Workload;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.config.ConfigResource;

/** What an upgrade must keep of each group, as Kafka's admin client and a release's own command show it. */
record KeptGroups(Map<String, Kept> groups) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param configs those that were set for the group */
    record Kept(String type, Map<String, String> configs, List<JsonNode> history) {}

    /** Runs a {@code muster} command at some node, and returns its output. */
    interface Command {
        String run(String words) throws IOException;
    }

    /** Gives each of the workload's groups a config that changes no assignment. */
    static void configure(String bootstrap, Workload.Names names) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.incrementalAlterConfigs(Map.of(
                            resource(names.consumers()), List.of(set("consumer.session.timeout.ms", "59000")),
                            resource(names.streams()), List.of(set("streams.session.timeout.ms", "58000"))))
                    .all()
                    .get();
        }
    }

    static KeptGroups read(String bootstrap, Command muster)
            throws ExecutionException, InterruptedException, IOException {
        Map<String, Kept> groups = new TreeMap<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            for (GroupListing group : admin.listGroups().all().get()) {
                String id = group.groupId();
                if (id.endsWith("-witness")) {
                    continue; // the brokers' group, which a gateway joins while it reaches no majority
                }
                JsonNode history = JSON.readTree(muster.run("groups history " + id + " -o json"));
                groups.put(
                        id,
                        new Kept(
                                group.type().orElseThrow().toString(),
                                configsOf(admin, id),
                                history.findParents("sequence")));
            }
        }
        return new KeptGroups(groups);
    }

    /** Histories may have grown, and their entries may have more keys. */
    void assertAllAreIn(KeptGroups later) {
        assertThat(later.groups.keySet()).containsAll(groups.keySet());
        groups.forEach((id, before) -> {
            Kept after = later.groups.get(id);
            assertThat(after.type()).as(id).isEqualTo(before.type());
            assertThat(after.configs()).as(id).isNotEmpty().isEqualTo(before.configs());
            assertThat(before.history())
                    .as(id)
                    .isNotEmpty()
                    .allSatisfy(entry -> assertThat(after.history())
                            .anySatisfy(kept -> assertThat(kept.properties()).containsAll(entry.properties())));
        });
    }

    private static Map<String, String> configsOf(Admin admin, String group)
            throws ExecutionException, InterruptedException {
        return admin.describeConfigs(List.of(resource(group))).all().get().get(resource(group)).entries().stream()
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    private static ConfigResource resource(String group) {
        return new ConfigResource(ConfigResource.Type.GROUP, group);
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }
}
