# The only modern member restarts with the classic protocol.
topics: {foo: 2}
groupConfigs: {a: {consumer.assignment.interval.ms: 0}}
steps:
- id: modern
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: 0, instanceId: i1, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.foo}'], topicPartitions: []}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: away
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: -2, instanceId: i1}
- id: classic
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
  decode: {/members/*/metadata: consumerSubscription}
  ignore: [/generationId]
- id: sync
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', groupInstanceId: i1, protocolType: consumer, protocolName: range, assignments: [{memberId: '${c1}', assignment: '${asg:foo=0.1}'}]}
  capture: {c1a: /assignment}
  decode: {/assignment: consumerAssignment}
- id: at-rest
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', groupInstanceId: i1}
- id: described
  api: DescribeGroups
  v: 6
  body: {groups: ['${g.a}']}
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
