# A group with a subscription that cannot be read is not upgraded, and goes on.
topics: {foo: 2}
groupConfigs: {a: {consumer.assignment.interval.ms: 0}}
steps:
- id: c1-id
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: AAMAAAAB}]}
  capture: {c1: /memberId}
  captureOnError: true
- id: c1-join
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: AAMAAAAB}]}
  capture: {c1: /memberId, c1g: /generationId}
  ignore: [/members]
- id: c1-sync
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: [{memberId: '${c1}', assignment: '${asg:foo=0.1}'}]}
  capture: {c1a: /assignment}
  decode: {/assignment: consumerAssignment}
- id: refused
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.foo}'], topicPartitions: []}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
  strictMessages: true
- id: undisturbed
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: commit
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: classic
  api: DescribeGroups
  v: 6
  body: {groups: ['${g.a}']}
  ignore: [/groups/*/members]
