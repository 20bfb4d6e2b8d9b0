package io.muster.runtime.port;

import java.util.Set;

/** Sends the topics that the shard's groups need to the gateway that holds the watch; its reports come back to the shard. */
public interface TopicWatch {
    /** The names that matter from now on; those never reported before are looked up at once. */
    void watch(Set<String> topicNames);
}
