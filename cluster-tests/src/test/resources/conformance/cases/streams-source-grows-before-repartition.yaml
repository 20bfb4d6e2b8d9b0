topics: {foo: 2, r1: 2}
groupConfigs: {a: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}}
steps:
- id: join
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [],
          stateChangelogTopics: [], repartitionSinkTopics: ['${t.r1}'], repartitionSourceTopics: [], copartitionGroups: []}, {subtopologyId: '1', sourceTopics: [], sourceTopicRegex: [],
          stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [{name: '${t.r1}', partitions: 0, replicationFactor: 1, topicConfigs: []}], copartitionGroups: []}]},
    rebalanceTimeoutMs: 60000, processId: p1, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: []}
  strictMessages: true
  capture: {e: /memberEpoch}
- id: grow
  api: CreatePartitions
  v: 3
  body: {topics: [{name: '${t.foo}', count: 3, assignments: null}], timeoutMs: 10000, validateOnly: false}
- id: grown
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${e}'}
  strictMessages: true
  repeatUntil: {/activeTasks: {notNull: true}, timeoutMs: 15000, intervalMs: 200}
