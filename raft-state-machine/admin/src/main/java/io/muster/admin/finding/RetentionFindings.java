package io.muster.admin.finding;

import io.muster.admin.facts.FindingKind;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.rpc.proto.AdminWire.PartitionLag.Retention;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds unread records that the brokers have deleted, or are about to delete. */
public record RetentionFindings(GroupLagResponse lag) {
    private static final String ADVICE =
            "Raise the topic's retention.ms or retention.bytes until the group has caught up.";

    public List<Finding.Builder> all() {
        return Stream.of(
                        with(Retention.RETENTION_OVERTAKEN).map(RetentionFindings::overtaken),
                        with(Retention.RETENTION_NEAR).map(RetentionFindings::near),
                        with(Retention.RETENTION_EMPTIED).map(RetentionFindings::emptied))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<PartitionLags> with(Retention retention) {
        return PartitionLags.where(lag, each -> each.getRetention() == retention);
    }

    private static Finding.Builder overtaken(PartitionLags some) {
        return FindingKind.RECORDS_DELETED
                .problem(deleted(some))
                .setAdvice(ADVICE + " A consumer with auto.offset.reset=latest also skips the records that are left.");
    }

    private static Finding.Builder emptied(PartitionLags some) {
        return FindingKind.RECORDS_DELETED.info(deleted(some) + " Nothing was left to read there.");
    }

    private static String deleted(PartitionLags some) {
        return "The brokers deleted " + some.records(PartitionLag::getDeletedUnread) + " of " + some.names()
                + " that the group had not committed.";
    }

    private static Finding.Builder near(PartitionLags some) {
        return FindingKind.NEAR_RETENTION
                .warning("The brokers are deleting old records of " + some.names()
                        + ", and the group has yet to read more than half of what is left: "
                        + some.records(PartitionLag::getLag) + ".")
                .setAdvice(ADVICE);
    }
}
