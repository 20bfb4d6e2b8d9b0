# The id that a consumer group hands out reserves nothing, and any other id is taken too.
topics: {foo: 2, bar: 1}
groupConfigs: {a: {consumer.assignment.interval.ms: 0}}
steps:
- id: modern
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.bar}'], topicPartitions: []}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: first
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId}
  captureOnError: true
- id: second
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c2: /memberId}
  captureOnError: true
- id: unchanged
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: heartbeat-before-join
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: 0, memberId: '${c1}'}
- id: sync-before-join
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: 0, memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: leave-before-join
  api: LeaveGroup
  v: 5
  body: {groupId: '${g.a}', members: [{memberId: '${c1}', groupInstanceId: null}]}
- id: join
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: own-id
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: made-up, protocolType: consumer, protocols: [{name: range, metadata: '${sub:}'}]}
- id: static
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:}'}]}
- id: after
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
