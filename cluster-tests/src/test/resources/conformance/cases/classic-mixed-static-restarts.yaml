# A static classic member restarts, becomes a modern one and a classic one again, and always keeps its partitions.
topics: {foo: 2, bar: 1}
groupConfigs: {a: {consumer.assignment.interval.ms: 0}}
steps:
- id: modern
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.bar}'], topicPartitions: []}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: c1-join
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: c1-sync
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', groupInstanceId: i1, protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: restart
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c2: /memberId, c2g: /generationId}
- id: old-is-fenced
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', groupInstanceId: i1}
- id: old-is-unknown
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: inherits
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c2g}', memberId: '${c2}', groupInstanceId: i1, protocolType: consumer, protocolName: range, assignments: []}
  capture: {c2a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: becomes-modern
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n2}', memberEpoch: 0, instanceId: i1, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.foo}'], topicPartitions: []}
  capture: {n2e: /memberEpoch, n2a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: classic-is-fenced
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c2g}', memberId: '${c2}', groupInstanceId: i1}
- id: classic-cannot-rejoin
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c2}', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
- id: classic-cannot-commit
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c2g}', memberId: '${c2}', groupInstanceId: i1, topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: modern-now
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: away
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n2}', memberEpoch: -2, instanceId: i1}
- id: becomes-classic
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c3: /memberId, c3g: /generationId}
- id: inherits-again
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c3g}', memberId: '${c3}', groupInstanceId: i1, protocolType: consumer, protocolName: range, assignments: []}
  capture: {c3a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: modern-is-fenced
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n2}', memberEpoch: '${n2e}', instanceId: i1, topicPartitions: '${n2a}'}
  capture: {n2e: /memberEpoch, n2a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: classic-now
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
