package io.muster.gateway.upstream;

import io.muster.core.collection.NameSet;
import java.util.concurrent.CompletableFuture;

/** Lists the topics with Muster's own principal. A client may learn of a name only once the broker lets it describe that topic. */
public interface TopicList {
    /**
     * The names of all topics, from a request that is sent after this call; some may have been deleted lately. Results share their
     * structure, so comparing two costs only their difference. Completes on any thread, exceptionally if no broker answers.
     */
    CompletableFuture<NameSet> next();
}
