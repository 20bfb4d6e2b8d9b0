package io.muster.codec;

import io.muster.codec.proto.Records;
import io.muster.codec.value.SeekCodec;
import io.muster.codec.value.UnknownRecordException;
import io.muster.codec.value.ValueCodec;
import io.muster.core.message.CommonRecord;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.member.ConnectionUse;
import io.muster.core.value.member.MemberOrigin;
import io.muster.core.value.member.RecordedConnection;
import io.muster.core.value.member.RecordedConnections;
import io.muster.core.value.member.ShardTime;
import io.muster.core.value.steering.FreezeState;
import io.muster.core.value.steering.PoolPartitions;
import io.muster.core.value.topic.TopicInfo;
import io.muster.storage.StoreBatch;
import java.util.SortedMap;
import java.util.TreeMap;

/** Translates the records that groups of every type share. */
public record CommonRecordCodec(StoreBatch writes) implements RecordWriter, CommonRecord.Handler<StoreBatch> {
    /** Every release marks a stored suspension only by this detail, so it must never change. */
    private static final String STORED_SUSPENSION = "stepped aside while offsets are deleted";

    @Override
    public StoreBatch on(CommonRecord.GroupDeleted deleted) {
        return writes.deletePrefix(Section.deletedWithGroup());
    }

    @Override
    public StoreBatch on(CommonRecord.ClaimSet set) {
        return put(Section.CLAIM.key(), record().setClaimSet(encode(set.claim())));
    }

    /** Also deletes the entry that falls out of the history's limit. */
    @Override
    public StoreBatch on(CommonRecord.HistoryAppended appended) {
        long sequence = appended.entry().sequence();
        put(Section.HISTORY.key(sequence), record().setHistoryAppended(ValueCodec.encode(appended.entry())));
        return sequence > HistoryEntry.LIMIT
                ? writes.delete(Section.HISTORY.key(sequence - HistoryEntry.LIMIT))
                : writes;
    }

    @Override
    public StoreBatch on(CommonRecord.HistoryForgotten forgotten) {
        return writes.deletePrefix(Section.HISTORY.key());
    }

    @Override
    public StoreBatch on(CommonRecord.ConfigsSet set) {
        return set.configs().isEmpty()
                ? writes.delete(Section.CONFIGS.key())
                : put(
                        Section.CONFIGS.key(),
                        record().setConfigsSet(Records.ConfigsSet.newBuilder()
                                .addAllConfigs(ValueCodec.encodeEntries(set.configs()))));
    }

    @Override
    public StoreBatch on(CommonRecord.TenantSet set) {
        return put(
                Section.TENANT.key(),
                record().setTenantSet(Records.TenantSet.newBuilder().setTenant(set.tenant())));
    }

    @Override
    public StoreBatch on(CommonRecord.TopicBasisSet set) {
        return put(
                Section.TOPIC_BASIS.key(),
                record().setTopicBasisSet(Records.TopicBasisSet.newBuilder()
                        .addAllTopics(set.topics().values().stream()
                                .map(ValueCodec::encode)
                                .toList())));
    }

    @Override
    public StoreBatch on(CommonRecord.CommitConnectionSet set) {
        return put(
                Section.COMMIT_CONNECTION.key(set.memberId()),
                record().setCommitConnectionSet(encode(set.connections())));
    }

    @Override
    public StoreBatch on(CommonRecord.SessionRemainderSet set) {
        byte[] key = Section.SESSION_REMAINDER.key(set.memberId());
        return set.leftMillis() == 0
                ? writes.delete(key)
                : put(
                        key,
                        record().setSessionRemainderSet(
                                        Records.SessionRemainderSet.newBuilder().setLeftMillis(set.leftMillis())));
    }

    @Override
    public StoreBatch on(CommonRecord.FreezeSet set) {
        FreezeState.Terms terms = set.terms();
        return put(
                Section.FREEZE.key(),
                record().setFreezeSet(Records.FreezeSet.newBuilder()
                        .setFrozenAtMillis(terms.frozenAtMillis())
                        .setDurationMillis(terms.durationMillis())
                        .setKeepsLost(terms.keepsLost())
                        .setNote(terms.note())));
    }

    @Override
    public StoreBatch on(CommonRecord.FreezeEnded ended) {
        return writes.delete(Section.FREEZE.key())
                .deletePrefix(Section.VACANCY.key())
                .deletePrefix(Section.NEWCOMER.key());
    }

    @Override
    public StoreBatch on(CommonRecord.VacancySet set) {
        MemberOrigin origin = set.vacancy().origin();
        return put(
                Section.VACANCY.key(origin.memberId()),
                record().setVacancySet(Records.VacancySet.newBuilder()
                        .setInstanceId(origin.instanceId())
                        .setProcessId(origin.processId())
                        .setClient(ValueCodec.encode(origin.client()))
                        .setSinceMillis(set.vacancy().sinceMillis())
                        .setShare(ValueCodec.encode(set.vacancy().share()))));
    }

    @Override
    public StoreBatch on(CommonRecord.VacancyClosed closed) {
        return writes.delete(Section.VACANCY.key(closed.memberId()));
    }

    @Override
    public StoreBatch on(CommonRecord.NewcomerSet set) {
        byte[] key = Section.NEWCOMER.key(set.lastingId());
        return set.waits()
                ? put(key, record().setNewcomerSet(Records.NewcomerSet.getDefaultInstance()))
                : writes.delete(key);
    }

    @Override
    public StoreBatch on(CommonRecord.ConstraintSet set) {
        return put(
                Section.CONSTRAINT.key(set.constraint().id()),
                record().setConstraintSet(ValueCodec.encode(set.constraint())));
    }

    @Override
    public StoreBatch on(CommonRecord.ConstraintEnded ended) {
        return writes.delete(Section.CONSTRAINT.key(ended.id()));
    }

    @Override
    public StoreBatch on(CommonRecord.ParkedSet set) {
        byte[] key = Section.PARKED.key(set.memberId());
        return set.parked().isEmpty()
                ? writes.delete(key)
                : put(
                        key,
                        record().setParkedSet(Records.ParkedSet.newBuilder()
                                .setParked(ValueCodec.encodeNames(set.parked()))));
    }

    @Override
    public StoreBatch on(CommonRecord.SeekSet set) {
        return put(Section.SEEK.key(), record().setSeekSet(SeekCodec.encode(set.seek())));
    }

    @Override
    public StoreBatch on(CommonRecord.LoadPlanSet set) {
        return set.plan().isEmpty()
                ? writes.delete(Section.LOAD_PLAN.key())
                : put(Section.LOAD_PLAN.key(), record().setLoadPlanSet(LoadPlanCodec.encode(set.plan())));
    }

    @Override
    public StoreBatch on(CommonRecord.PoolsSet set) {
        return set.rules().isEmpty()
                ? writes.delete(Section.POOLS.key())
                : put(Section.POOLS.key(), record().setPoolsSet(PoolCodec.encode(set.rules())));
    }

    @Override
    public StoreBatch on(CommonRecord.PoolPartitionsSet set) {
        byte[] key = Section.POOL_PARTITIONS.key(set.name());
        return set.partitions().equals(PoolPartitions.NONE)
                ? writes.delete(key)
                : put(key, record().setPoolPartitionsSet(PoolCodec.encode(set.partitions())));
    }

    @Override
    public StoreBatch on(CommonRecord.RepairsSet set) {
        return put(Section.REPAIRS.key(), record().setRepairsSet(RepairCodec.encode(set.repairs())));
    }

    static CommonRecord decode(Records.FreezeSet message) {
        return new CommonRecord.FreezeSet(new FreezeState.Terms(
                message.getFrozenAtMillis(), message.getDurationMillis(), message.getKeepsLost(), message.getNote()));
    }

    static CommonRecord decode(String memberId, Records.VacancySet message) {
        MemberOrigin origin = new MemberOrigin(
                memberId, message.getInstanceId(), message.getProcessId(), ValueCodec.decode(message.getClient()));
        return new CommonRecord.VacancySet(
                new FreezeState.Vacancy(origin, message.getSinceMillis(), ValueCodec.decode(message.getShare())));
    }

    static RecordedConnections decode(Records.CommitConnectionSet message) {
        SortedMap<String, RecordedConnection> byPurpose = new TreeMap<>();
        byPurpose.put(
                ConnectionUse.COMMITS,
                new RecordedConnection(message.getConnectionId(), ValueCodec.decode(message.getRecordedAt())));
        message.getOthersList()
                .forEach(other -> byPurpose.put(
                        other.getPurpose(),
                        new RecordedConnection(other.getConnectionId(), ValueCodec.decode(other.getRecordedAt()))));
        return new RecordedConnections(byPurpose);
    }

    /** An older release reads only the connection of commits. If there is none, it finds a time that every connection has reached. */
    private static Records.CommitConnectionSet encode(RecordedConnections connections) {
        Records.CommitConnectionSet.Builder message = Records.CommitConnectionSet.newBuilder();
        connections.byPurpose().forEach((purpose, connection) -> {
            if (purpose.equals(ConnectionUse.COMMITS)) {
                message.setConnectionId(connection.id()).setRecordedAt(ValueCodec.encode(connection.recordedAt()));
                return;
            }
            if (!message.hasRecordedAt()) {
                message.setRecordedAt(
                        ValueCodec.encode(new ShardTime(connection.recordedAt().shard(), 0, 0)));
            }
            message.addOthersBuilder()
                    .setPurpose(purpose)
                    .setConnectionId(connection.id())
                    .setRecordedAt(ValueCodec.encode(connection.recordedAt()));
        });
        return message.build();
    }

    static Records.ClaimSet encode(Claim claim) {
        Records.ClaimSet.Builder message = Records.ClaimSet.newBuilder();
        if (claim instanceof Claim.Held held) {
            message.setHeld(Records.ClaimHeld.newBuilder()
                    .setIdentity(ValueCodec.encode(held.identity()))
                    .setSessionTimeoutMillis(held.sessionTimeoutMillis()));
        } else if (claim instanceof Claim.Lost lost) {
            message.setLost(Records.ClaimLost.newBuilder()
                    .setDetail(lost.kind() == Claim.Lost.Kind.SUSPENDED ? STORED_SUSPENSION : lost.detail())
                    .setOpen(lost.open()));
        } else if (claim instanceof Claim.None none) {
            message.setNone(Records.NotClaimed.newBuilder()
                    .setRestartAtMillis(none.restartAtMillis())
                    .setOffsetsDigest(none.offsets().value())
                    .setGeneration(none.generation()));
        }
        return message.build();
    }

    static CommonRecord decode(Records.ClaimSet message) {
        return new CommonRecord.ClaimSet(
                switch (message.getClaimCase()) {
                    case NONE ->
                        new Claim.None(
                                message.getNone().getRestartAtMillis(),
                                new OffsetsDigest(message.getNone().getOffsetsDigest()),
                                message.getNone().getGeneration());
                    case HELD ->
                        new Claim.Held(
                                ValueCodec.decode(message.getHeld().getIdentity()),
                                message.getHeld().getSessionTimeoutMillis());
                    case LOST ->
                        lostClaim(
                                message.getLost().getDetail(), message.getLost().getOpen());
                    case CLAIM_NOT_SET -> throw new UnknownRecordException("a claim of a kind that is not known here");
                });
    }

    /** The claim that a stored loss stands for, in any data format. */
    public static Claim lostClaim(String detail, boolean open) {
        boolean suspended = !open && detail.equals(STORED_SUSPENSION);
        return suspended ? Claim.Lost.SUSPENDED : new Claim.Lost(detail, open);
    }

    static CommonRecord decode(Records.TopicBasisSet message) {
        SortedMap<String, TopicInfo> topics = new TreeMap<>();
        message.getTopicsList().forEach(topic -> topics.put(topic.getName(), ValueCodec.decode(topic)));
        return new CommonRecord.TopicBasisSet(topics);
    }
}
