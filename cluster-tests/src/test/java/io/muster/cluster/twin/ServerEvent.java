package io.muster.cluster.twin;

import java.util.function.Consumer;

/** What happens to the servers, each in so many busy moments of a life. The next such event waits until they are up again. */
enum ServerEvent {
    LEADER_RESTARTS(2),
    BROKER_1_RESTARTS(1),
    BROKER_2_RESTARTS(1),
    FOLLOWER_RESTARTS(0);

    final int times;

    ServerEvent(int times) {
        this.times = times;
    }

    void happen(Servers servers, Consumer<Fact> journals) {
        switch (this) {
            case LEADER_RESTARTS -> servers.restartLeader(journals);
            case FOLLOWER_RESTARTS -> servers.restartFollower(journals);
            case BROKER_1_RESTARTS -> servers.restartBroker(1, journals);
            case BROKER_2_RESTARTS -> servers.restartBroker(2, journals);
        }
    }
}
