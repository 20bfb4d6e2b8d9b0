# An assignment is sent in the version of the subscription. Version 9 of a subscription is read as the newest known one.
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
- id: join-0
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo;v=0}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-0
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  decode: {/assignment: version}
- id: join-1
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo;v=1}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-1
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  decode: {/assignment: version}
- id: join-2
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo;v=2}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-2
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  decode: {/assignment: version}
- id: join-3
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo;v=3}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-3
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  decode: {/assignment: version}
- id: join-9
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: AAkAAAAA/////wAAAAD///////8=}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-9
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  decode: {/assignment: version}
