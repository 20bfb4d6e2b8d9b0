package io.muster.cluster.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.Errors;

/**
 * A group of classic members on one target: a classic group on Kafka, and an adopted one on Muster. It settles after each step. Its
 * generations differ, and so does who rejoins (ADR 34), so the replies say only what an application can rely on. Twelve seeds in a row
 * have each assignor, with some or only static members, in a group that is adopted before its start or while it runs.
 */
final class AdoptedGroup implements RandomGroup {
    /** Each member gets some of each of its topics, and the shares are never equal. */
    static final int PARTITIONS = 7;

    static final Map<RandomAction, Integer> WEIGHTS = Map.of(
            RandomAction.JOIN, 8,
            RandomAction.LEAVE, 4,
            RandomAction.SWAP_STATIC, 4,
            RandomAction.SUBSCRIBE, 3,
            RandomAction.HEARTBEAT, 3,
            RandomAction.SYNC, 2,
            RandomAction.COMMIT, 6,
            RandomAction.LOOK, 3,
            RandomAction.DELETE_GROUP, 1,
            RandomAction.SHUT_DOWN, 1);

    private static final Duration SETTLING_LIMIT = Duration.ofSeconds(5);

    private final RandomTarget target;
    private final String protocol;
    private final AdoptedClients clients;
    private final List<MixedMember> members = new ArrayList<>();
    private boolean adopted;
    private long offset;

    /** Who a request says that it is from. */
    private enum Sender {
        MEMBER,
        NEXT_GENERATION,
        OLD_GENERATION,
        UNKNOWN_ID,
        OTHER_INSTANCE,
        NOBODY
    }

    AdoptedGroup(RandomTarget target, long seed) throws IOException {
        ConsumerPartitionAssignor assignor = List.of(
                        new RangeAssignor(), new RoundRobinAssignor(), new CooperativeStickyAssignor())
                .get(Math.floorMod(seed, 3));
        this.target = target;
        this.protocol = assignor.name();
        this.clients = new AdoptedClients(target, assignor);
        for (String topic : MixedMember.TOPICS) {
            target.createTopic(topic, PARTITIONS);
        }
        for (int i = 0; i < RandomMembers.MEMBERS; i++) {
            members.add(MixedMember.classic(target, i, seed / 3 % 2 == 1 || i >= RandomMembers.STATIC_FROM, protocol));
        }
        if (seed / 6 % 2 == 0) {
            adopt();
        }
        start(members.subList(1, 4));
        adopt();
    }

    private void adopt() throws IOException {
        if (!target.isMuster() || adopted) {
            return;
        }
        target.setGroupConfigs("g", RandomTarget.NODES.objectNode().put("consumer.adopt.classic.enable", "true"));
        Deadline deadline = Deadline.in(RandomMembers.LIMIT);
        while (!listed(5).contains("consumer consumer")) {
            if (deadline.isPast()) {
                throw new IOException("the group is not adopted: " + listed(5));
            }
            rebalance(List.of());
            Deadline.pass(RandomMembers.SEEN_MILLIS);
        }
        adopted = true;
        rebalance(List.of());
    }

    @Override
    public RandomReply play(RandomStep step) throws IOException {
        return new RandomReply(take(members.get(step.member()), step), picture());
    }

    private AnswerSummary take(MixedMember member, RandomStep step) throws IOException {
        if (!member.isIn() && step.action() != RandomAction.LOOK && step.action() != RandomAction.DELETE_GROUP) {
            return start(List.of(member));
        }
        return switch (step.action()) {
            case JOIN -> rebalance(List.of(member));
            case LEAVE -> step.oneOf(2) == 0 ? stop(member) : remove(member, step);
            case SWAP_STATIC -> member.isStatic() ? replace(member) : restart(List.of(member));
            case SUBSCRIBE -> {
                (step.oneOf(2) == 0 ? members : List.of(member)).forEach(each -> each.subscribe(step.choice()));
                yield rebalance(step.oneOf(2) == 0 ? present() : List.of(member));
            }
            case HEARTBEAT, SYNC, COMMIT -> ask(member, step);
            case LOOK -> look(step);
            case DELETE_GROUP -> delete(member, step);
            case SHUT_DOWN -> restart(present());
            default -> throw new IllegalArgumentException(step.toString());
        };
    }

    private AnswerSummary start(List<MixedMember> starting) throws IOException {
        for (MixedMember member : starting) {
            clients.onStop(member);
            member.restart(true);
            member.forgetId();
            member.entered();
        }
        return rebalance(starting);
    }

    private AnswerSummary rebalance(List<MixedMember> joining) throws IOException {
        // Kafka takes two rebalances for some steps, and may be in the second by the time of a describe.
        clients.beginRebalance(adopted);
        ClassicRebalance rebalance = new ClassicRebalance(target, present(), clients);
        Deadline deadline = Deadline.in(SETTLING_LIMIT);
        rebalance.run(joining);
        while (!isSettled(ClassicDescription.of(target, 5)) && !deadline.isPast()) {
            Deadline.pass(RandomMembers.SEEN_MILLIS);
            rebalance.run(List.of());
        }
        return new AnswerSummary(clients.errors().toString(), "rebalance");
    }

    private boolean isSettled(ClassicDescription described) {
        return described.shows(present()) && (present().isEmpty() || described.isStableAndComplete());
    }

    private AnswerSummary stop(MixedMember member) throws IOException {
        ObjectNode body = target.groupBody();
        body.putArray("members").add(member.identity().put("memberId", member.id()));
        String left = errors(target.call(member.process(), ApiMessageType.LEAVE_GROUP, 5, body));
        clients.onStop(member);
        member.left();
        return new AnswerSummary(left + rebalance(List.of()).errors(), "leave");
    }

    /** An admin removes the member. It finds that out by a heartbeat or by a join, and comes back. */
    private AnswerSummary remove(MixedMember member, RandomStep step) throws IOException {
        String removed = remove(List.of(member));
        if (step.oneOf(4) == 1) {
            clients.onStop(member);
            return new AnswerSummary(removed + rebalance(List.of()).errors(), "removal");
        }
        String kind =
                (member.isStatic() ? "static " : "dynamic ") + (clients.isCooperative() ? "cooperative" : "eager");
        String refused = clients.isCooperative() ? joinAlone(member) : "";
        return new AnswerSummary(
                removed + refused + rebalance(List.of(member)).errors(), "join of a removed " + kind + " member");
    }

    /**
     * A removed cooperative member reads on until its join is refused, and neither coordinator keeps its partitions back until then. So it
     * gets its answer before the others act.
     */
    private String joinAlone(MixedMember member) throws IOException {
        clients.beginRebalance(adopted);
        ObjectNode join = member.join(clients.beforeJoin(member));
        JsonNode answer = target.call(member.process(), ApiMessageType.JOIN_GROUP, clients.joinVersion(member), join);
        member.joined(answer);
        clients.onAnswer(member, ApiMessageType.JOIN_GROUP, answer);
        return clients.errors().toString();
    }

    /** The request also names an instance id that no member has. */
    private String remove(List<MixedMember> removed) throws IOException {
        ObjectNode body = target.groupBody();
        ArrayNode identities = body.putArray("members");
        removed.forEach(member -> identities.add(member.identity()));
        identities.addObject().put("memberId", "").put("groupInstanceId", "unknown");
        return errors(target.call(ApiMessageType.LEAVE_GROUP, 5, body));
    }

    private AnswerSummary restart(List<MixedMember> restarting) throws IOException {
        return new AnswerSummary(remove(restarting) + start(restarting).errors(), "restart");
    }

    /** A second process takes the instance id, and the first one goes on. */
    private AnswerSummary replace(MixedMember member) throws IOException {
        String predecessor = member.process();
        SortedSet<String> before = member.assigned();
        List<PipelinedRequest> late = List.of(
                new PipelinedRequest(ApiMessageType.HEARTBEAT, 4, member.ofGeneration(member.epoch())),
                new PipelinedRequest(ApiMessageType.SYNC_GROUP, 5, member.sync(member.epoch())),
                new PipelinedRequest(
                        ApiMessageType.OFFSET_COMMIT, 8, commit(member.ofGeneration(member.epoch()), before)),
                new PipelinedRequest(ApiMessageType.JOIN_GROUP, AdoptedClients.JOIN, member.join(before)));
        StringBuilder errors = new StringBuilder(start(List.of(member)).errors());
        for (PipelinedRequest request : late) {
            errors.append(errors(target.call(predecessor, request.api(), request.version(), request.body())));
        }
        return new AnswerSummary(
                errors.toString(),
                "replaced, same partitions: %s, members that joined: %d"
                        .formatted(
                                before.equals(member.assigned()),
                                clients.joined().size()));
    }

    /** A request of a member at rest, under its own identity or a wrong one. */
    private AnswerSummary ask(MixedMember member, RandomStep step) throws IOException {
        Sender sender = Sender.values()[step.oneOf(Sender.values().length)];
        ObjectNode body =
                step.action() == RandomAction.SYNC ? member.sync(member.epoch()) : member.ofGeneration(member.epoch());
        body = switch (sender) {
            case MEMBER -> body;
            case NEXT_GENERATION -> body.put("generationId", member.epoch() + 1);
            case OLD_GENERATION -> body.put("generationId", member.epoch() - 1);
            case UNKNOWN_ID -> body.put("memberId", "unknown");
            case OTHER_INSTANCE -> body.put("groupInstanceId", member.name().equals("m3") ? "m4" : "m3");
            case NOBODY -> body.put("memberId", "").put("generationId", -1).putNull("groupInstanceId");
        };
        if (step.action() != RandomAction.COMMIT) {
            ApiMessageType api =
                    step.action() == RandomAction.SYNC ? ApiMessageType.SYNC_GROUP : ApiMessageType.HEARTBEAT;
            JsonNode answer = target.call(member.process(), api, api.highestSupportedVersion(false), body);
            if (api == ApiMessageType.SYNC_GROUP) {
                member.synced(answer);
            }
            return new AnswerSummary(errors(answer), api.name + " as " + sender);
        }
        boolean own = step.choice() / Sender.values().length % 2 == 0;
        SortedSet<String> partitions = own ? member.assigned() : ClassicDescription.partitionsOf(MixedMember.TOPICS);
        String errors =
                errors(target.call(member.process(), ApiMessageType.OFFSET_COMMIT, 8, commit(body, partitions)));
        SortedSet<String> stored = withLastOffset();
        return new AnswerSummary(
                errors + (stored.isEmpty() ? "" : stored.equals(partitions) ? " stored" : " stored " + stored),
                "commit of %s partitions as %s"
                        .formatted(partitions.equals(member.assigned()) ? "own" : "all", sender));
    }

    /** Turns the body of a Heartbeat into a commit of an offset that no earlier one had. */
    private ObjectNode commit(ObjectNode body, SortedSet<String> partitions) {
        offset++;
        body.set("generationIdOrMemberEpoch", body.remove("generationId"));
        ArrayNode topics = body.putArray("topics");
        for (String topic : MixedMember.TOPICS) {
            ArrayNode offsets =
                    topics.addObject().put("name", target.unique(topic)).putArray("partitions");
            MixedMember.numbers(partitions, topic)
                    .forEach(number ->
                            offsets.addObject().put("partitionIndex", number).put("committedOffset", offset));
        }
        return body;
    }

    private SortedSet<String> withLastOffset() throws IOException {
        SortedSet<String> stored = new TreeSet<>();
        for (JsonNode topic : target.call(
                        ApiMessageType.OFFSET_FETCH, 7, target.groupBody().putNull("topics"))
                .path("topics")) {
            topic.path("partitions")
                    .valueStream()
                    .filter(each -> each.path("committedOffset").asLong() == offset)
                    .forEach(each ->
                            stored.add(target.plain(topic.path("name").asText()) + "=" + each.path("partitionIndex")));
        }
        return stored;
    }

    private AnswerSummary look(RandomStep step) throws IOException {
        return switch (step.oneOf(4)) {
            case 0 -> new AnswerSummary("", "listed " + listed(5));
            case 1 ->
                new AnswerSummary(
                        "",
                        "protocols "
                                + ClassicDescription.all(target).stream()
                                        .map(ClassicDescription::protocol)
                                        .toList());
            case 2 -> {
                SortedSet<String> partitions = new TreeSet<>(Set.of("foo=0"));
                ObjectNode reset = commit(target.groupBody().put("generationId", -1), partitions);
                yield new AnswerSummary(
                        errors(target.call(ApiMessageType.OFFSET_COMMIT, 8, reset)), "reset " + withLastOffset());
            }
            default -> {
                ObjectNode body = target.groupBody();
                ObjectNode topic = body.putArray("topics").addObject().put("name", target.unique("bar"));
                topic.putArray("partitions").addObject().put("partitionIndex", 0);
                yield new AnswerSummary(errors(target.call(ApiMessageType.OFFSET_DELETE, 0, body)), "offset deletion");
            }
        };
    }

    /** A group that is deleted begins again with one member. */
    private AnswerSummary delete(MixedMember member, RandomStep step) throws IOException {
        if (step.oneOf(2) == 0) {
            leave();
        }
        AnswerSummary deleted = new GroupQuestions(target, "classic").deleteGroup();
        if (!present().isEmpty()) {
            return deleted;
        }
        String after = ClassicDescription.of(target, 5).facts() + listed(4) + withLastOffset();
        adopted = false;
        adopt();
        return new AnswerSummary(deleted.errors() + start(List.of(member)).errors(), after);
    }

    private String listed(int version) throws IOException {
        return GroupQuestions.found(
                target.call(ApiMessageType.LIST_GROUPS, version, RandomTarget.NODES.objectNode()), target);
    }

    /** The distinct ones, because members have different numbers of partitions on the two targets. */
    private static String errors(JsonNode answer) {
        return answer.findValues("errorCode").stream()
                .map(code -> Errors.forCode(code.shortValue()))
                .distinct()
                .toList()
                .toString();
    }

    @Override
    public GroupPicture settle() throws IOException {
        return picture();
    }

    @Override
    public GroupPicture leave() throws IOException {
        remove(present());
        present().forEach(clients::onStop);
        present().forEach(MixedMember::left);
        return picture();
    }

    private GroupPicture picture() throws IOException {
        GroupPicture.Painter painter = new GroupPicture.Painter();
        List<String> facts = new ArrayList<>(List.of(protocol, clients.leaders() + " leading"));
        for (ClassicDescription described : ClassicDescription.all(target)) {
            facts.add(described.facts());
            if (!isSettled(described)) {
                painter.complain("%s, but the members have %s".formatted(described, assignments()));
            }
        }
        if (!keepsPromises()) {
            painter.complain(protocol + " does not assign " + assignments());
        }
        if (protocol.equals("range") && present().stream().allMatch(MixedMember::isStatic)) {
            facts.add(assignments());
        }
        clients.faults().forEach(painter::complain);
        return painter.paint(facts.toString(), listed(4));
    }

    /** Whether the members have what the assignor's name promises. */
    private boolean keepsPromises() {
        if (!protocol.equals("range")) {
            return present().stream().map(MixedMember::topics).distinct().count() > 1
                    || isEven(present(), member -> member.assigned().size());
        }
        boolean coPartitioned = !readers("foo").equals(readers("bar"))
                || present().stream()
                        .allMatch(member -> MixedMember.numbers(member.assigned(), "foo")
                                .equals(MixedMember.numbers(member.assigned(), "bar")));
        return coPartitioned
                && MixedMember.TOPICS.stream()
                        .allMatch(topic -> isEven(
                                readers(topic),
                                member -> MixedMember.numbers(member.assigned(), topic)
                                        .size()));
    }

    private static boolean isEven(List<MixedMember> among, ToIntFunction<MixedMember> share) {
        IntSummaryStatistics shares = among.stream().mapToInt(share).summaryStatistics();
        return among.isEmpty() || shares.getMax() - shares.getMin() <= 1;
    }

    private String assignments() {
        return present().stream()
                .map(member -> member.name() + member.assigned())
                .toList()
                .toString();
    }

    private List<MixedMember> readers(String topic) {
        return present().stream()
                .filter(member -> member.topics().contains(topic))
                .toList();
    }

    private List<MixedMember> present() {
        return members.stream().filter(MixedMember::isIn).toList();
    }

    @Override
    public void close() throws IOException {
        target.close();
    }
}
