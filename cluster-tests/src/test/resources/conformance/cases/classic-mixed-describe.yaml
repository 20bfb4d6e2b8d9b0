# What the requests of operators say of a group with members of both protocols.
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
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo;rack=r1}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: c1-sync
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', groupInstanceId: i1, protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: v0
  api: ConsumerGroupDescribe
  v: 0
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: v1
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: classic-v0
  api: DescribeGroups
  v: 0
  body: {groups: ['${g.a}']}
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
- id: classic-v5
  api: DescribeGroups
  v: 5
  body: {groups: ['${g.a}']}
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
- id: classic-v6
  api: DescribeGroups
  v: 6
  body: {groups: ['${g.a}']}
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
- id: listed
  api: ListGroups
  v: 5
  body: {statesFilter: [], typesFilter: []}
  group: '${g.a}'
- id: commit
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: delete-offsets
  api: OffsetDelete
  v: 0
  body: {groupId: '${g.a}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0}]}]}
- id: delete
  api: DeleteGroups
  v: 2
  body: {groupsNames: ['${g.a}']}
- id: other-rack
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo;rack=r2}'}]}
  capture: {c1: /memberId, c1g: /generationId}
  clientId: other
- id: moved
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: no-rack
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: rack-stays
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
