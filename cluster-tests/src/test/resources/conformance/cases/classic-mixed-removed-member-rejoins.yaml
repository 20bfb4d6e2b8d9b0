# A cooperative member that an operator has removed joins again with the partitions that it had, and then without an id.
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
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: cooperative-sticky, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId}
  captureOnError: true
- id: c1-join
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: cooperative-sticky, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: c1-sync
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: cooperative-sticky, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: removed
  api: LeaveGroup
  v: 5
  body: {groupId: '${g.a}', members: [{memberId: '${c1}', groupInstanceId: null}]}
- id: with-partitions
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: cooperative-sticky, metadata: '${sub:foo;owned=@c1a}'}]}
- id: new-with-partitions
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: cooperative-sticky, metadata: '${sub:foo;owned=@c1a}'}]}
