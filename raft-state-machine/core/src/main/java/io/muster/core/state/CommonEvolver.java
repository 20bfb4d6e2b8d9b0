package io.muster.core.state;

import io.muster.core.collection.PersistentMap;
import io.muster.core.message.CommonRecord;
import io.muster.core.value.steering.FreezeState;
import io.muster.core.value.steering.PoolPartitions;
import io.muster.core.value.steering.Pools;

/** Applies the facts that all group types share. */
public record CommonEvolver(Group group) implements CommonRecord.Handler<Group> {
    @Override
    public Group on(CommonRecord.GroupDeleted deleted) {
        return Group.absent(group.id())
                .withHistory(group.history())
                .withConfigs(group.configs())
                .withPools(new Pools(group.pools().rules(), PersistentMap.empty()));
    }

    @Override
    public Group on(CommonRecord.ClaimSet set) {
        return group.withClaim(set.claim());
    }

    @Override
    public Group on(CommonRecord.HistoryAppended appended) {
        return group.withHistory(group.history().with(appended.entry()));
    }

    @Override
    public Group on(CommonRecord.HistoryForgotten forgotten) {
        return group.withHistory(HistoryTail.EMPTY);
    }

    @Override
    public Group on(CommonRecord.ConfigsSet set) {
        return group.withConfigs(set.configs());
    }

    @Override
    public Group on(CommonRecord.TenantSet set) {
        return group.withTenant(set.tenant());
    }

    @Override
    public Group on(CommonRecord.TopicBasisSet set) {
        return group.withTopicBasis(set.topics());
    }

    @Override
    public Group on(CommonRecord.CommitConnectionSet set) {
        return group.withCommitConnections(group.commitConnections().with(set.memberId(), set.connections()));
    }

    @Override
    public Group on(CommonRecord.SessionRemainderSet set) {
        return group.withSessionRemainders(
                set.leftMillis() == 0
                        ? group.sessionRemainders().without(set.memberId())
                        : group.sessionRemainders().with(set.memberId(), set.leftMillis()));
    }

    @Override
    public Group on(CommonRecord.ConstraintSet set) {
        return group.withConstraints(group.constraints().with(set.constraint()));
    }

    @Override
    public Group on(CommonRecord.ConstraintEnded ended) {
        return group.withConstraints(group.constraints().without(ended.id()));
    }

    @Override
    public Group on(CommonRecord.ParkedSet set) {
        return group.withConstraints(group.constraints().withParked(set.memberId(), set.parked()));
    }

    @Override
    public Group on(CommonRecord.SeekSet set) {
        return group.withSeek(set.seek());
    }

    @Override
    public Group on(CommonRecord.LoadPlanSet set) {
        return group.withLoadPlan(set.plan());
    }

    @Override
    public Group on(CommonRecord.RepairsSet set) {
        return group.withRepairs(set.repairs());
    }

    @Override
    public Group on(CommonRecord.FreezeSet set) {
        return group.withFreeze(group.freeze().withTerms(set.terms()));
    }

    @Override
    public Group on(CommonRecord.FreezeEnded ended) {
        return group.withFreeze(FreezeState.THAWED);
    }

    @Override
    public Group on(CommonRecord.VacancySet set) {
        FreezeState freeze = group.freeze();
        return group.withFreeze(freeze.withVacancies(
                freeze.vacancies().with(set.vacancy().origin().memberId(), set.vacancy())));
    }

    @Override
    public Group on(CommonRecord.VacancyClosed closed) {
        FreezeState freeze = group.freeze();
        return group.withFreeze(freeze.withVacancies(freeze.vacancies().without(closed.memberId())));
    }

    @Override
    public Group on(CommonRecord.NewcomerSet set) {
        PersistentMap<String, Boolean> newcomers = group.freeze().newcomers();
        return group.withFreeze(group.freeze()
                .withNewcomers(
                        set.waits() ? newcomers.with(set.lastingId(), true) : newcomers.without(set.lastingId())));
    }

    @Override
    public Group on(CommonRecord.PoolsSet set) {
        return group.withPools(new Pools(set.rules(), group.pools().partitions()));
    }

    @Override
    public Group on(CommonRecord.PoolPartitionsSet set) {
        PersistentMap<String, PoolPartitions> all = group.pools().partitions();
        return group.withPools(new Pools(
                group.pools().rules(),
                set.partitions().equals(PoolPartitions.NONE)
                        ? all.without(set.name())
                        : all.with(set.name(), set.partitions())));
    }
}
