topics: {foo: 1, bar: 1}
groupConfigs: {a: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}}
steps:
- id: join
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p1, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}}
  capture: {e1: /memberEpoch}
- id: grown
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m2}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p2, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []},
        {subtopologyId: '1', sourceTopics: ['${t.bar}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
- id: stale
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${e1}'}
  strictMessages: true
