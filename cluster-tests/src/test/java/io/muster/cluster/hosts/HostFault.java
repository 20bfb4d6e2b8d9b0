package io.muster.cluster.hosts;

import io.muster.cluster.hosts.ClientPlan.Step;
import java.io.IOException;
import java.util.List;

/** The faults between hosts. Each strikes a follower, unless its name says otherwise. */
enum HostFault {
    NONE(Promise.BRIEF_STALL),
    /** Between a follower and the leader. */
    ONE_LINK(Promise.BRIEF_STALL),
    ONE_WAY_TO_LEADER(Promise.BRIEF_STALL),
    ONE_WAY_FROM_LEADER(Promise.BRIEF_STALL),
    FOLLOWERS_LINK(Promise.BRIEF_STALL),
    /** Between a node and the broker that its clients use most. */
    BROKER_LINK(Promise.BRIEF_STALL),
    LEADER_BROKER_LINK(Promise.BRIEF_STALL),
    ONE_WAY_TO_BROKER(Promise.BRIEF_STALL),
    ONE_WAY_FROM_BROKER(Promise.BRIEF_STALL),
    CUT_FROM_PEERS(Promise.BRIEF_STALL),
    LEADER_CUT_FROM_PEERS(Promise.BRIEF_STALL),
    CUT_FROM_BROKERS(Promise.BRIEF_STALL),
    LEADER_CUT_FROM_BROKERS(Promise.BRIEF_STALL),
    HUNG_DISK(Promise.BRIEF_STALL),
    LEADER_HUNG_DISK(Promise.BRIEF_STALL),
    CUT_FROM_CLIENTS(Promise.LIKE_KAFKA),
    LEADER_CUT_FROM_CLIENTS(Promise.LIKE_KAFKA),
    ONE_WAY_TO_CLIENTS(Promise.LIKE_KAFKA),
    ONE_WAY_FROM_CLIENTS(Promise.LIKE_KAFKA),
    /** A firewall answers the clients with resets. */
    CLIENTS_REJECTED(Promise.LIKE_KAFKA),
    VANISH(Promise.LIKE_KAFKA),
    LEADER_VANISH(Promise.LIKE_KAFKA),
    NEW_ADDRESS(Promise.LIKE_KAFKA),
    LEADER_NEW_ADDRESS(Promise.LIKE_KAFKA),
    /** No node reaches another. */
    NO_QUORUM(Promise.RECORDS_FLOW),
    TWO_VANISH(Promise.RECORDS_FLOW),
    /** For comparison, on plain Kafka. */
    VANISH_BROKER(Promise.SAFETY);

    /** What clients can count on. {@link FaultCase} says what is checked. */
    enum Promise {
        BRIEF_STALL,
        LIKE_KAFKA,
        RECORDS_FLOW,
        SAFETY
    }

    final Promise promise;

    HostFault(Promise promise) {
        this.promise = promise;
    }

    boolean strikesLeader() {
        return name().startsWith("LEADER_");
    }

    boolean cutsOffClients() {
        return name().contains("CLIENTS");
    }

    /** Whether coordinators vanish with commits under way, and none takes over at once. That happens to plain Kafka too. */
    boolean losesCommitsInFlight() {
        return this == TWO_VANISH || this == VANISH_BROKER;
    }

    boolean movesNode() {
        return this == NEW_ADDRESS || this == LEADER_NEW_ADDRESS;
    }

    void begin(Lab lab, FaultTarget target, ClientPlan clients) throws IOException {
        HostNetwork network = lab.network;
        String node = target.node();
        String front = lab.route() == ClientRoute.BALANCER ? Lab.BALANCER : Lab.CLIENTS;
        switch (this) {
            case NONE -> {}
            case ONE_LINK -> network.cut(node, List.of(target.leader()));
            case ONE_WAY_TO_LEADER -> network.drop(node, target.leader());
            case ONE_WAY_FROM_LEADER -> network.drop(target.leader(), node);
            case FOLLOWERS_LINK -> network.cut(node, List.of(target.otherFollower()));
            case BROKER_LINK, LEADER_BROKER_LINK -> network.cut(node, List.of(target.broker()));
            case ONE_WAY_TO_BROKER -> network.drop(node, target.broker());
            case ONE_WAY_FROM_BROKER -> network.drop(target.broker(), node);
            case CUT_FROM_PEERS, LEADER_CUT_FROM_PEERS -> network.cut(node, target.peers());
            case CUT_FROM_BROKERS, LEADER_CUT_FROM_BROKERS -> network.cut(node, Lab.BROKERS);
            case HUNG_DISK, LEADER_HUNG_DISK -> {
                lab.hangDisk(node);
                clients.announce(Step.ADD_MEMBER); // a join needs a write
            }
            case CUT_FROM_CLIENTS, LEADER_CUT_FROM_CLIENTS -> network.cut(node, List.of(front));
            case ONE_WAY_TO_CLIENTS -> network.drop(node, front);
            case ONE_WAY_FROM_CLIENTS -> network.drop(front, node);
            case CLIENTS_REJECTED -> network.reject(front, node);
            case VANISH, LEADER_VANISH -> network.disconnect(node);
            case NEW_ADDRESS, LEADER_NEW_ADDRESS -> lab.move(node);
            case NO_QUORUM -> {
                network.cut(node, target.peers());
                network.cut(target.leader(), List.of(target.otherFollower()));
            }
            case TWO_VANISH -> {
                network.disconnect(node);
                network.disconnect(target.leader());
            }
            case VANISH_BROKER -> network.disconnect(target.broker());
        }
    }

    /** What the doctor and an alert must mention one of; empty if no node stays at fault. */
    List<String> culprits(FaultTarget target) {
        return switch (this) {
            case NONE, NEW_ADDRESS, LEADER_NEW_ADDRESS, VANISH_BROKER -> List.of();
            case TWO_VANISH, ONE_LINK, ONE_WAY_TO_LEADER, ONE_WAY_FROM_LEADER ->
                List.of(target.node(), target.leader());
            case FOLLOWERS_LINK -> List.of(target.node(), target.otherFollower());
            case NO_QUORUM -> Lab.NODES;
            default -> List.of(target.node());
        };
    }
}
