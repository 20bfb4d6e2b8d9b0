# A cooperative member commits before and after the upgrade, and gives up only what the newcomer gets.
topics: {foo: 2}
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
- id: before
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 5}, {partitionIndex: 1, committedOffset: 5}]}]}
- id: modern
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.foo}'], topicPartitions: []}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: after
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 6}]}]}
- id: offsets
  api: OffsetFetch
  v: 9
  body: {groups: [{groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: '${n1e}', topics: [{name: '${t.foo}', partitionIndexes: [0, 1]}]}], requireStable: true}
- id: sync-of-old-generation
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: cooperative-sticky, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: told
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: owns-both
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: cooperative-sticky, metadata: '${sub:foo;owned=@c1a}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: keeps-one
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: cooperative-sticky, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: waits
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: '${n1e}', topicPartitions: '${n1a}'}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: owns-one
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: cooperative-sticky, metadata: '${sub:foo;owned=@c1a}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: synced
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: cooperative-sticky, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: gets-one
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: '${n1e}', topicPartitions: '${n1a}'}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: stable
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: classic-leaves
  api: LeaveGroup
  v: 5
  body: {groupId: '${g.a}', members: [{memberId: '${c1}', groupInstanceId: null}]}
- id: gets-both
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: '${n1e}', topicPartitions: '${n1a}'}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: modern-only
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
