topics: {foo: 4}
groupConfigs: {a: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}}
steps:
- id: rx-bad
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [a/b], sourceTopicRegex: [a], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
- id: rx-internal
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [__consumer_offsets], sourceTopicRegex: [a], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
- id: bad-nogroup
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p, topology: {
      epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [a/b], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
- id: internal-nogroup
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p, topology: {
      epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [__consumer_offsets], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
- id: bad-and-internal
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [a/b, __consumer_offsets], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
- id: bad-hb
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 3, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [a/b], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
- id: bad-changelog-parts
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [a/b], sourceTopicRegex: [], stateChangelogTopics: [{name: c, partitions: 2, replicationFactor: 1,
              topicConfigs: []}], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
- id: bad-sink
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [a b], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
- id: bad-leave
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: -1, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [a/b], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
- id: chg-rf-neg
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [{name: '${t.c}', partitions: 0, replicationFactor: -1,
              topicConfigs: []}], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
