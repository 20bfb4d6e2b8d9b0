package io.muster.cluster.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.muster.cli.Main;
import io.muster.cluster.ShardRouter;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest;
import io.muster.rpc.proto.AdminWire.ListGroupsResponse;
import io.muster.rpc.proto.CoordinatorServiceGrpc;
import io.muster.rpc.proto.PeerServiceGrpc;
import io.muster.server.config.TlsDirectory;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What a certificate that is limited to groups can do at a node with three shards. All that belongs to other groups is named "foreign". */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("full")
@OneClusterAtATime
class LimitedCertificateTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int SHARDS = 3;
    private static final String FOREIGN = "foreign";
    private static final String ORDERS = "limited-orders";
    private static final String ODD = "limited, *\u00fc+%41[x]";
    private static final List<String> OWN = List.of(ODD, ORDERS, "limited-team-1", "limited-team-2", "limited-team-3");
    private static final List<String> OTHERS =
            List.of("foreign-limited-team-1", ORDERS + "-foreign", ODD + FOREIGN, "limited-teamforeign");
    private static final List<String> GROUP_OPTIONS =
            List.of("--group=" + ORDERS, "--group=" + ODD, "--group-prefix=limited-team-");

    /** A new method belongs here, or among those that {@code LimitedAccess} allows. */
    private static final Set<String> ABOUT_THE_CLUSTER = Set.of(
            "ClusterStatus",
            "WatchCluster",
            "NodeStatus",
            "Diagnose",
            "NodeFacts",
            "TransferLeadership",
            "TakeSnapshot",
            "Backup",
            "RaiseFeatureLevel",
            "ListNodes",
            "ListBrokers",
            "AddNode",
            "RemoveNode",
            "ReplaceNode",
            "ListTenants",
            "ListLiveness",
            "LimitTenant",
            "Connect",
            "Greet");

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private final List<ManagedChannel> channels = new ArrayList<>();
    private MusterLayout layout;
    private MusterCluster muster;
    private MusterNode node;
    private Team team;

    @BeforeAll
    void start() {
        String extra = MusterCluster.HOUR_LONG_SESSIONS + "health: {interval: 200ms, allGroups: true}\n";
        layout = MusterLayout.of(1, KAFKA.brokers(), extra, IntUnaryOperator.identity())
                .withShards(SHARDS)
                .withTls();
        muster = MusterCluster.startEmbedded(layout, KAFKA.brokers());
        node = muster.nodes().get(0);
        team = Team.issue(layout, "--operator", "team", GROUP_OPTIONS);
        Stream.concat(OWN.stream(), OTHERS.stream()).forEach(group -> Team.join(group, node));
    }

    @AfterAll
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        muster.close();
    }

    @Test
    void everyMethod_isRefused_orKeepsToTheCallersGroups() throws Exception {
        ManagedChannel operator = channel(team);
        ManagedChannel reader = channel(Team.issue(layout, "--reader", "team-reader", GROUP_OPTIONS));
        List<MethodDescriptor<?, ?>> methods = Stream.of(
                        AdminServiceGrpc.getServiceDescriptor(),
                        CoordinatorServiceGrpc.getServiceDescriptor(),
                        PeerServiceGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .toList();
        List<String> fieldsAboutGroups = new ArrayList<>();

        for (MethodDescriptor<?, ?> method : methods) {
            String name = method.getBareMethodName();
            if (ABOUT_THE_CLUSTER.contains(name)) {
                assertRefused(name, call(operator, method, ORDERS));
                assertRefused(name, call(reader, method, ORDERS));
                continue;
            }
            assertAdmitted(name, call(operator, method, ORDERS));
            assertAdmitted(name, call(operator, method, ODD));
            if (method.isSafe()) {
                assertAdmitted(name, call(reader, method, ORDERS));
            } else {
                assertRefused(name, call(reader, method, ORDERS));
            }
            if (!name.equals("ListGroups")) {
                Stream.concat(OTHERS.stream(), Stream.of("", "limited-team", "LIMITED-ORDERS", "x".repeat(30_000)))
                        .forEach(group -> assertRefused(name, call(operator, method, group)));
                assertRefused(name, call(reader, method, OTHERS.get(0)));
            }
            addFieldsAboutGroups(prototype(method).getDescriptorForType(), name, fieldsAboutGroups);
        }

        assertThat(fieldsAboutGroups)
                .as("the node checks only the request's own group_id")
                .filteredOn(path -> !path.matches("\\w+\\.group_id"))
                .containsExactly("GuardedSeek.seek.group_id");
        for (String other : OTHERS) {
            assertThat(node.admin().describeGroup(request(other)).getHistoryList())
                    .extracting(AdminWire.GroupHistoryEntry::getReason)
                    .containsExactly("JOINED");
        }
    }

    @Test
    void groupsOfTheBrokers_areLimitedToo() throws Exception {
        Team jobs = Team.issue(layout, "--reader", "jobs", List.of("--group=limited-job"));
        NumberedTopic.create(KAFKA.brokers().bootstrap(), "limited-input", 1, 1);
        try (Admin admin = KAFKA.brokers().admin()) {
            for (String group : List.of("limited-job", "limited-job-foreign")) {
                admin.alterConsumerGroupOffsets(
                                group, Map.of(new TopicPartition("limited-input", 0), new OffsetAndMetadata(0)))
                        .all()
                        .get();
            }
        }
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(node.run("groups list").output()).contains("limited-job ", "limited-job-foreign"));

        for (String command :
                List.of("groups list", "groups list -o json --topic limited-input", "groups explain limited-job")) {
            assertThat(jobs.run(node.adminAddress(), command).output())
                    .contains("limited-job")
                    .doesNotContain(FOREIGN);
        }
        assertThat(jobs.run(node.adminAddress(), "groups lag limited-job-foreign")
                        .exit())
                .isEqualTo(1);
    }

    @Test
    void list_pagesAndCountsTheCallersGroupsOnly() throws Exception {
        // So many prefixes make the node ask for all groups.
        List<String> many = Stream.concat(
                        GROUP_OPTIONS.stream(), IntStream.range(0, 400).mapToObj(n -> "--group-prefix=unused-" + n))
                .toList();
        for (Team caller : List.of(team, Team.issue(layout, "--reader", "many", many))) {
            AdminServiceBlockingStub stub = AdminServiceGrpc.newBlockingStub(channel(caller));
            ListGroupsRequest all = ListGroupsRequest.getDefaultInstance();
            ListGroupsRequest one =
                    all.toBuilder().setIdContains("2").setIncludeHealth(true).build();
            await().atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(stub.listGroups(one).getCounts().getSampled())
                                    .isEqualTo(OWN.size()));

            assertThat(stub.listGroups(one).getCounts().getUnsampled()).isZero();
            assertThat(ids(stub, one)).containsExactly("limited-team-2");
            assertThat(ids(stub, all.toBuilder().setPageSize(2).build())).isEqualTo(OWN);
            assertThat(ids(
                            stub,
                            all.toBuilder()
                                    .setPageSize(1)
                                    .setOrder(ListGroupsRequest.Order.ORDER_MEMBERS)
                                    .build()))
                    .isEqualTo(OWN);
            assertThat(ids(stub, all.toBuilder().setIdPrefix(FOREIGN).build())).isEmpty();
            assertThat(IntStream.range(0, SHARDS)
                            .boxed()
                            .flatMap(shard -> ids(stub.withInterceptors(forwardedFor(shard)), all).stream()))
                    .as("a request that looks forwarded")
                    .containsExactlyInAnyOrderElementsOf(OWN);
        }
        assertThat(ids(node.admin(), ListGroupsRequest.getDefaultInstance())).containsAll(OTHERS);
    }

    private static ClientInterceptor forwardedFor(int shard) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("muster-forwarded-shard", Metadata.ASCII_STRING_MARSHALLER), String.valueOf(shard));
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    @Test
    void commandsAboutGroups_work_andAllMeansTheCallersGroups() throws Exception {
        // Given
        String group = "limited-app-live";
        String stranger = "limited-appforeign";
        Team app = Team.issue(layout, "--operator", "app", List.of("--group-prefix=limited-app-"));
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", KAFKA.brokers().bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(group, 2, (short) 1))).all().get();
        }
        KAFKA.brokers().awaitTopic(group, 2);
        for (String empty : List.of("limited-app-old", stranger)) {
            Team.join(empty, node);
            assertThat(node.run("members remove " + empty + " " + empty + "-member")
                            .exit())
                    .isZero();
        }
        try (KafkaConsumer<String, String> leaving = consumer(group, "leaving");
                KafkaConsumer<String, String> staying = consumer(group, "staying")) {
            List<KafkaConsumer<String, String>> members = List.of(leaving, staying);
            await().atMost(LIMIT).pollInSameThread().until(() -> {
                members.forEach(member -> member.poll(Duration.ofMillis(10)));
                return members.stream().allMatch(member -> member.assignment().size() == 1);
            });

            // When
            succeed(app, members, "members drain %s leaving --host 127.0.0.1".formatted(group));
            assertThat(leaving.assignment()).isEmpty();
            Stream.of(
                            "members undrain %s",
                            "groups describe %s",
                            "groups history %s",
                            "groups lag %s",
                            "groups config %s --set consumer.stuck.after.ms=600000",
                            "groups load %s",
                            "groups explain %s",
                            "groups refusals %s",
                            "groups what-if %s --add 1",
                            "groups pause %s",
                            "groups constraints %s",
                            "groups pools set %s canary --client-id new --share 50%%",
                            "groups pools list %s",
                            "groups pools delete %s canary",
                            "groups resume %s",
                            "groups seek %s --all-topics --to-earliest --execute",
                            "groups seek %s --status",
                            "groups freeze %s",
                            "groups thaw %s")
                    .forEach(command -> succeed(app, members, command.formatted(group)));

            // Then
            assertThat(succeed(app, members, "groups history " + group)).contains("app (");
            assertThat(succeed(app, members, "groups delete --matching .* --execute"))
                    .contains("Deleted 1 of 1");
        }
        assertThat(succeed(app, List.of(), "groups release --all --wait")).contains("Released 1 of 1");
        assertThat(node.run("groups list").output()).contains(stranger);
    }

    @Test
    void config_thatDelaysOtherGroups_needsACertificateWithoutALimit() {
        for (String name : List.of("consumer.assignor.offload.enable", "streams.assignor.offload.enable")) {
            String command = "groups config limited-team-1 ";
            String turnOff = command + "--set " + name + "=FALSE";

            assertThat(team.run(node.adminAddress(), turnOff).output()).contains("may not turn off " + name);
            assertThat(node.run(turnOff).exit()).isZero();
            assertThat(succeed(team, List.of(), command + "--delete " + name)).doesNotContain("FALSE", "Note:");
        }
    }

    @Test
    void prefix_configuresAThousandAbsentGroupsOfAShard_andNoMore() throws Exception {
        var stub = AdminServiceGrpc.newFutureStub(
                channel(Team.issue(layout, "--operator", "absent", List.of("--group-prefix=absent-"))));
        var request = AdminWire.AlterGroupConfigsRequest.newBuilder();
        request.addChangesBuilder().setName("consumer.stuck.after.ms").setValue("600000");
        List<AdminWire.AlterGroupConfigsRequest> requests = IntStream.iterate(0, n -> n + 1)
                .mapToObj(n -> request.setGroupId("absent-" + n).build())
                .filter(each -> new ShardRouter(SHARDS).shardOf(each.getGroupId()) == 0)
                .limit(1_020)
                .toList();
        requests.subList(0, 990).parallelStream().forEach(each -> node.admin().alterGroupConfigs(each));

        var atOnce = requests.subList(990, 1_020).stream()
                .map(stub::alterGroupConfigs)
                .toList();

        assertThat(Futures.successfulAsList(atOnce).get())
                .filteredOn(Objects::nonNull)
                .hasSize(10);
    }

    @Test
    void guardedSeek_ignoresTheGroupInsideIt() throws Exception {
        AdminWire.GuardedSeekRequest.Builder request =
                AdminWire.GuardedSeekRequest.newBuilder().setGroupId("limited-team-absent");
        request.getSeekBuilder().setGroupId(OTHERS.get(0)).setToEarliest(true).setExecute(true);
        request.addExpectedBuilder().setTopic("any");

        Answer answer = call(channel(team), AdminServiceGrpc.getGuardedSeekMethod(), request.build());

        assertThat(answer.text()).contains("limited-team-absent not found").doesNotContain(FOREIGN);
    }

    @Test
    void listWithWatch_showsANewGroupOfTheCaller() throws Exception {
        Team watcher = Team.issue(layout, "--reader", "watcher", List.of("--group=limited-watched"));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        String[] arguments =
                watcher.arguments(node.adminAddress(), "groups list --watch").toArray(String[]::new);
        Thread watch = new Thread(
                () -> new CommandLine(Main.class).setOut(writer).setErr(writer).execute(arguments));
        watch.start();
        try {
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(output.toString()).contains("---"));

            Team.join("limited-watched", node);

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(output.toString())
                            .contains("limited-watched")
                            .doesNotContain(FOREIGN, ORDERS));
        } finally {
            watch.interrupt();
            watch.join(LIMIT.toMillis());
        }
    }

    @Test
    void commandsAboutTheClusterOrAnotherGroup_nameTheLimit(@TempDir Path directory) {
        for (String command : List.of(
                "doctor",
                "cluster status",
                "cluster status --watch",
                "cluster raise-level",
                "nodes list",
                "nodes remove node1",
                "tenants list",
                "backup " + directory.resolve("backup"),
                "groups describe foreign --watch",
                "groups release foreign",
                "groups pools set foreign canary --client-id new --share 0%",
                "members drain foreign --host 127.0.0.1")) {
            AdminRun run = team.run(node.adminAddress(), command);

            assertThat(run.output()).as(command).contains("the certificate is limited to group 'limited, *");
            assertThat(run.exit()).as(command).isOne();
        }
        assertThat(directory).isEmptyDirectory();
    }

    /** Runs a command while the members poll. */
    private String succeed(Team caller, List<KafkaConsumer<String, String>> members, String command) {
        CompletableFuture<AdminRun> running = CompletableFuture.supplyAsync(
                () -> caller.run(node.adminAddress(), command + " --timeout 50"), task -> new Thread(task).start());
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(10))
                .pollInSameThread()
                .until(() -> {
                    members.forEach(member -> member.poll(Duration.ZERO));
                    return running.isDone();
                });
        AdminRun run = running.join();
        assertThat(run.exit()).as(command + ": " + run.output()).isZero();
        assertThat(run.output()).doesNotContain(FOREIGN, ORDERS);
        return run.output();
    }

    private KafkaConsumer<String, String> consumer(String group, String clientId) {
        KafkaConsumer<String, String> consumer = ClientSettings.at(muster.bootstrap())
                .inGroup(group, "consumer")
                .with("client.id", clientId)
                .newConsumer();
        consumer.subscribe(List.of(group));
        return consumer;
    }

    /** Of all pages. None of them is short, or says anything about another group. */
    private static List<String> ids(AdminServiceBlockingStub stub, ListGroupsRequest request) {
        List<String> ids = new ArrayList<>();
        String token = "";
        do {
            ListGroupsResponse page =
                    stub.listGroups(request.toBuilder().setPageToken(token).build());
            token = page.getNextPageToken();
            assertThat(page.getMissingShardsList()).isEmpty();
            assertThat(token.isEmpty() || page.getGroupsCount() == request.getPageSize())
                    .isTrue();
            page.getGroupsList().stream().map(GroupListing::getGroupId).forEach(ids::add);
        } while (!token.isEmpty());
        return ids;
    }

    /** The first message of an answer, or its error with all details. */
    private record Answer(Status.Code code, String text) {}

    private static void assertRefused(String method, Answer answer) {
        assertThat(answer.code()).as(method + ": " + answer).isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(answer.text()).doesNotContain(FOREIGN);
    }

    private static void assertAdmitted(String method, Answer answer) {
        assertThat(answer.code())
                .as(method + ": " + answer)
                .isIn(
                        Status.Code.OK,
                        Status.Code.INVALID_ARGUMENT,
                        Status.Code.NOT_FOUND,
                        Status.Code.FAILED_PRECONDITION);
        assertThat(answer.text()).as(method).doesNotContain(FOREIGN);
    }

    private static Answer call(ManagedChannel channel, MethodDescriptor<?, ?> method, String groupId) {
        Message.Builder request = prototype(method).toBuilder();
        FieldDescriptor field = request.getDescriptorForType().findFieldByName("group_id");
        return call(channel, method, (field == null ? request : request.setField(field, groupId)).build());
    }

    @SuppressWarnings("unchecked") // the request is made from the method's prototype
    private static Answer call(ManagedChannel channel, MethodDescriptor<?, ?> method, Message request) {
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            Context before = call.attach();
            try {
                Object first = ClientCalls.blockingServerStreamingCall(
                                channel,
                                (MethodDescriptor<Message, ?>) method,
                                CallOptions.DEFAULT.withDeadlineAfter(LIMIT.toSeconds(), TimeUnit.SECONDS),
                                request)
                        .next();
                return new Answer(Status.Code.OK, first.toString());
            } catch (StatusRuntimeException e) {
                return new Answer(e.getStatus().getCode(), String.valueOf(StatusProto.fromThrowable(e)));
            } finally {
                call.detach(before);
            }
        }
    }

    private static Message prototype(MethodDescriptor<?, ?> method) {
        return (Message)
                ((MethodDescriptor.PrototypeMarshaller<?>) method.getRequestMarshaller()).getMessagePrototype();
    }

    private static void addFieldsAboutGroups(Descriptor type, String path, List<String> found) {
        for (FieldDescriptor field : type.getFields()) {
            if (field.getName().contains("group")) {
                found.add(path + "." + field.getName());
            }
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                addFieldsAboutGroups(field.getMessageType(), path + "." + field.getName(), found);
            }
        }
    }

    private static AdminWire.GroupRequest request(String groupId) {
        return AdminWire.GroupRequest.newBuilder().setGroupId(groupId).build();
    }

    private ManagedChannel channel(Team caller) throws Exception {
        ManagedChannel channel = AdminPeers.channelTo(
                        node.host(), node.rpcPort(), TlsDirectory.read("team", caller.tlsDirectory()))
                .build();
        channels.add(channel);
        return channel;
    }
}
