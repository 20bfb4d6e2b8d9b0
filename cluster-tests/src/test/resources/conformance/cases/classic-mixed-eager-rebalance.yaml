# An eager member gives all up with its join. It waits for a partition of a modern member without rejoining.
topics: {foo: 2, bar: 1}
groupConfigs: {a: {consumer.assignment.interval.ms: 0}}
steps:
- id: modern
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.foo}'], topicPartitions: []}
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
- id: nothing-yet
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: waits
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: revoke
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: '${n1e}', topicPartitions: '${n1a}'}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: still-waits
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: revoked
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: '${n1e}', topicPartitions: '${n1a}'}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: free
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: sync-without-join
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: rejoin
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: one
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: at-rest
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: stable
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: other-topic
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:bar}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: bar
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: takes-both
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: '${n1e}', topicPartitions: '${n1a}'}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: after
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
