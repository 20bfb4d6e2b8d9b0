# The errors of Heartbeat in a consumer group, and which of two comes first.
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
- id: fine
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', groupInstanceId: i1}
- id: without-instance
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: unknown
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: x}
- id: empty-id
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: ''}
- id: empty-id-with-instance
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '', groupInstanceId: i1}
- id: modern-member
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${n1e}', memberId: '${u.n1}'}
- id: fenced
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: 99, memberId: x, groupInstanceId: i1}
- id: unknown-instance
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', groupInstanceId: i2}
- id: ahead
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g+1}', memberId: '${c1}'}
- id: old
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g-1}', memberId: '${c1}'}
- id: negative
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: -1, memberId: '${c1}'}
- id: second-modern
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n2}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.bar}'], topicPartitions: []}
  capture: {n2e: /memberEpoch, n2a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: generation-before-rebalance
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g+1}', memberId: '${c1}'}
- id: behind
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: rejoin
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: before-sync
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: second-leaves
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n2}', memberEpoch: -1}
- id: no-target-yet
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: target
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: '${n1e}', topicPartitions: '${n1a}'}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: behind-again
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
