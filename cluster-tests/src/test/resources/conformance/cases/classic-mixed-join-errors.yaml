# The errors of JoinGroup in a consumer group, and which of two comes first.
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
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}, {name: roundrobin, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: c1-sync
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', groupInstanceId: i1, protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: session-before-protocol
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 10, rebalanceTimeoutMs: 60000, memberId: '', protocolType: connect, protocols: [{name: range, metadata: '${sub:foo}'}]}
- id: other-type
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: connect, protocols: [{name: range, metadata: '${sub:foo}'}]}
- id: no-type
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: '', protocols: [{name: range, metadata: '${sub:foo}'}]}
- id: no-protocols
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: []}
- id: no-common-protocol
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: sticky, metadata: '${sub:foo}'}]}
- id: no-common-protocol-v3
  api: JoinGroup
  v: 3
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: sticky, metadata: '${sub:foo}'}]}
- id: own-protocols-count
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', groupInstanceId: i1, protocolType: consumer, protocols: [{name: sticky, metadata: '${sub:foo}'}]}
- id: protocol-before-instance
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: x, groupInstanceId: i1, protocolType: consumer, protocols: [{name: sticky, metadata: '${sub:foo}'}]}
- id: fenced
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: x, groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
- id: fenced-v5
  api: JoinGroup
  v: 5
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: x, groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
- id: unknown-instance
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', groupInstanceId: i2, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
- id: unchanged
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
- id: second-protocol-is-common
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: c2, protocolType: consumer, protocols: [{name: sticky, metadata: '${sub:}'}, {name: roundrobin, metadata: '${sub:}'}]}
- id: no-longer-common
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: c3, protocolType: consumer, protocols: [{name: range, metadata: '${sub:}'}]}
