# LeaveGroup removes members of both protocols. A group whose members all leave together stays a consumer group.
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
- id: c2-join
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', groupInstanceId: i2, protocolType: consumer, protocols: [{name: range, metadata: '${sub:}'}]}
  capture: {c2: /memberId, c2g: /generationId}
- id: c3-join
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', groupInstanceId: i3, protocolType: consumer, protocols: [{name: range, metadata: '${sub:}'}]}
  capture: {c3: /memberId, c3g: /generationId}
- id: unknown-v2
  api: LeaveGroup
  v: 2
  body: {groupId: '${g.a}', memberId: x}
- id: refused
  api: LeaveGroup
  v: 5
  body: {groupId: '${g.a}', members: [{memberId: x, groupInstanceId: null}, {memberId: x, groupInstanceId: i2}, {memberId: '${c1}', groupInstanceId: i9}, {memberId: '', groupInstanceId: null}]}
- id: by-instance-and-twice
  api: LeaveGroup
  v: 5
  body: {groupId: '${g.a}', members: [{memberId: '', groupInstanceId: i2}, {memberId: '${c2}', groupInstanceId: i2}]}
- id: static-by-id
  api: LeaveGroup
  v: 5
  body: {groupId: '${g.a}', members: [{memberId: '${c3}', groupInstanceId: null}]}
- id: gone
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c3g}', memberId: '${c3}', groupInstanceId: i3}
- id: two-left
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: all
  api: LeaveGroup
  v: 5
  body: {groupId: '${g.a}', members: [{memberId: '${c1}', groupInstanceId: null}, {memberId: '${u.n1}', groupInstanceId: null}]}
- id: empty
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: after
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: listed
  api: ListGroups
  v: 5
  body: {statesFilter: [], typesFilter: []}
  group: '${g.a}'
