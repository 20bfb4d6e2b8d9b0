# A member changes its protocol under the same member id.
topics: {foo: 2, bar: 1}
groupConfigs: {a: {consumer.assignment.interval.ms: 0}}
steps:
- id: modern
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.bar}'], topicPartitions: []}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: c1-id
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId}
  captureOnError: true
- id: c1-join
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: c1-sync
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: modern-heartbeat
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${c1}', memberEpoch: '${c1g}'}
- id: modern-now
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: no-longer-classic
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: classic-again
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: classic
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: classic-now
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: modern-leave
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${c1}', memberEpoch: -1}
- id: gone
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
