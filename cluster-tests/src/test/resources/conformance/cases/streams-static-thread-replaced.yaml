topics: {foo: 1}
groupConfigs: {a: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}}
steps:
- id: join
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p1, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}, instanceId: pod-1}
- id: away
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: -2, instanceId: pod-1}
- id: new-thread
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m2}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p1, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}, instanceId: pod-2}
