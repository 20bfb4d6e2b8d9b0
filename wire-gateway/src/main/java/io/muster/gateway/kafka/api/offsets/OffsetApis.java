package io.muster.gateway.kafka.api.offsets;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.ApiDispatcher;
import io.muster.gateway.kafka.api.common.RemovedVersions;
import io.muster.gateway.kafka.order.OrderingKey.Kind;
import io.muster.gateway.upstream.UpstreamVersions;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs of offsets and transactions. */
public final class OffsetApis {
    private OffsetApis() {}

    public static void register(ApiDispatcher apis, Coordinator coordinator, UpstreamVersions versions) {
        var commits = new OvertakenCommits(new OffsetCommitApi(coordinator), new FailedCommits());
        apis.register(ApiKeys.OFFSET_COMMIT, new RemovedVersions(commits, versions));
        apis.register(ApiKeys.OFFSET_FETCH, new RemovedVersions(new OffsetFetchApi(coordinator), versions));
        apis.register(ApiKeys.OFFSET_DELETE, new OffsetDeleteApi(coordinator));
        apis.register(ApiKeys.TXN_OFFSET_COMMIT, new TxnOffsetCommitApi(coordinator));
        apis.register(ApiKeys.ADD_PARTITIONS_TO_TXN, new TransactionApi(Kind.TRANSACTION_PART));
        apis.register(ApiKeys.ADD_OFFSETS_TO_TXN, new TransactionApi(Kind.TRANSACTION_PART));
        apis.register(ApiKeys.END_TXN, new EndTxnApi(coordinator));
        apis.register(ApiKeys.INIT_PRODUCER_ID, new TransactionApi(Kind.TRANSACTION_END));
    }
}
