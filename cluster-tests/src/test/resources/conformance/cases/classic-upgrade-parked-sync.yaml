# A modern member joins while a SyncGroup waits for the leader, and again after the leader has synced.
topics: {foo: 2, bar: 1}
groupConfigs: {a: {consumer.assignment.interval.ms: 0}}
steps:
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
  decode: {/members/*/metadata: consumerSubscription}
- id: c1-sync
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: cooperative-sticky, assignments: [{memberId: '${c1}', assignment: '${asg:foo=0.1}'}]}
  capture: {c1a: /assignment}
  decode: {/assignment: consumerAssignment}
- id: c2-id
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: cooperative-sticky, metadata: '${sub:foo}'}]}
  capture: {c2: /memberId}
  captureOnError: true
- id: c2-joins
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c2}', protocolType: consumer, protocols: [{name: cooperative-sticky, metadata: '${sub:foo}'}]}
  async: true
  settleMs: 0
- id: listed
  api: DescribeGroups
  v: 6
  body: {groups: ['${g.a}']}
  repeatUntil: {/groups/0/members: {size: 2}, intervalMs: 20}
  record: false
- id: c1-rejoin
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: cooperative-sticky, metadata: '${sub:foo;owned=@c1a}'}]}
  capture: {c1: /memberId, c1g: /generationId}
  decode: {/members/*/metadata: consumerSubscription}
- id: c2-joined
  capture: {c2g: /generationId}
  await: c2-joins
- id: parked
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c2g}', memberId: '${c2}', protocolType: consumer, protocolName: cooperative-sticky, assignments: []}
  async: true
- id: modern
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.bar}'], topicPartitions: []}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
  noRetry: true
- id: leader
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: cooperative-sticky, assignments: [{memberId: '${c1}', assignment: '${asg:foo=0}'}, {memberId: '${c2}', assignment: '${asg:foo=1}'}]}
  capture: {c1a: /assignment}
  decode: {/assignment: consumerAssignment}
- id: ended
  decode: {/assignment: consumerAssignment}
  await: parked
- id: modern-again
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.bar}'], topicPartitions: []}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: upgraded
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: told
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c2g}', memberId: '${c2}'}
