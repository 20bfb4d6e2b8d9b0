# An upgrade ends a JoinGroup that waits, and takes its member along.
topics: {foo: 2, bar: 1}
groupConfigs: {a: {consumer.assignment.interval.ms: 0}}
steps:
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
  decode: {/members/*/metadata: consumerSubscription}
- id: c1-sync
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: [{memberId: '${c1}', assignment: '${asg:foo=0.1}'}]}
  capture: {c1a: /assignment}
  decode: {/assignment: consumerAssignment}
- id: c2-id
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c2: /memberId}
  captureOnError: true
- id: parked
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c2}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  async: true
  settleMs: 0
- id: listed
  api: DescribeGroups
  v: 6
  body: {groups: ['${g.a}']}
  repeatUntil: {/groups/0/members: {size: 2}, intervalMs: 20}
  record: false
- id: modern
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.bar}'], topicPartitions: []}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: ended
  await: parked
- id: upgraded
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: commit
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: told
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: c1-rejoin
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: c1-synced
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: c2-rejoin
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c2}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c2: /memberId, c2g: /generationId}
- id: c2-synced
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c2g}', memberId: '${c2}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c2a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: stable
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
