topics: {foo: 2, c: 3, r1: 4}
groupConfigs: {a: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}, b: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}}
steps:
- id: chg
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [],
          stateChangelogTopics: [{name: '${t.c}', partitions: 0, replicationFactor: 1, topicConfigs: []}], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}]},
    rebalanceTimeoutMs: 60000, processId: p-m1, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: []}
  strictMessages: true
  capture: {e: /memberEpoch}
  counts: [/activeTasks/*/partitions, /standbyTasks/*/partitions, /partitionsByUserEndpoint/*/activePartitions/*/partitions]
- id: d
  api: StreamsGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/activeTasks/*/partitions, /groups/*/members/*/assignment/standbyTasks/*/partitions, /groups/*/members/*/assignment/warmupTasks/*/partitions,
    /groups/*/members/*/targetAssignment/activeTasks/*/partitions, /groups/*/members/*/targetAssignment/standbyTasks/*/partitions, /groups/*/members/*/targetAssignment/warmupTasks/*/partitions]
- id: rep
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b}', memberId: '${u.m1}', memberEpoch: 0, topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [],
          stateChangelogTopics: [], repartitionSinkTopics: ['${t.r1}'], repartitionSourceTopics: [], copartitionGroups: []}, {subtopologyId: '1', sourceTopics: [], sourceTopicRegex: [],
          stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [{name: '${t.r1}', partitions: 0, replicationFactor: 1, topicConfigs: []}], copartitionGroups: []}]},
    rebalanceTimeoutMs: 60000, processId: p-m1, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: []}
  strictMessages: true
  capture: {eb: /memberEpoch}
  counts: [/activeTasks/*/partitions, /standbyTasks/*/partitions, /partitionsByUserEndpoint/*/activePartitions/*/partitions]
- id: d-2
  api: StreamsGroupDescribe
  v: 1
  body: {groupIds: ['${g.b}']}
  counts: [/groups/*/members/*/assignment/activeTasks/*/partitions, /groups/*/members/*/assignment/standbyTasks/*/partitions, /groups/*/members/*/assignment/warmupTasks/*/partitions,
    /groups/*/members/*/targetAssignment/activeTasks/*/partitions, /groups/*/members/*/targetAssignment/standbyTasks/*/partitions, /groups/*/members/*/targetAssignment/warmupTasks/*/partitions]
- id: del
  api: DeleteTopics
  v: 6
  body: {topics: [{name: '${t.c}', topicId: AAAAAAAAAAAAAAAAAAAAAA}], timeoutMs: 10000}
  ignore: [/responses/*/topicId]
- id: u
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${e}'}
  strictMessages: true
  repeatUntil: {/status: {size: 0}, /activeTasks: {notNull: true}, timeoutMs: 15000, intervalMs: 200}
  capture: {e: /memberEpoch}
  counts: [/activeTasks/*/partitions, /standbyTasks/*/partitions, /partitionsByUserEndpoint/*/activePartitions/*/partitions]
- id: md
  api: Metadata
  v: 12
  body: {topics: [{name: '${t.c}'}], allowAutoTopicCreation: false}
  ignore: [/brokers, /clusterId, /topics/*/partitions/*]
