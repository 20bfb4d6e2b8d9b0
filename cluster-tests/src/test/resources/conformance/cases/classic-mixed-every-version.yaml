# A classic member joins a consumer group, syncs, heartbeats and leaves, in each version.
topics: {foo: 2, bar: 1}
groupConfigs: {a: {consumer.assignment.interval.ms: 0}}
steps:
- id: modern
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.bar}'], topicPartitions: []}
  capture: {n1e: /memberEpoch, n1a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: join-0
  api: JoinGroup
  v: 0
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-0
  api: SyncGroup
  v: 0
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: heartbeat-0
  api: Heartbeat
  v: 0
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: leave-0
  api: LeaveGroup
  v: 0
  body: {groupId: '${g.a}', memberId: '${c1}'}
- id: join-1
  api: JoinGroup
  v: 1
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-1
  api: SyncGroup
  v: 1
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: heartbeat-1
  api: Heartbeat
  v: 1
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: leave-1
  api: LeaveGroup
  v: 1
  body: {groupId: '${g.a}', memberId: '${c1}'}
- id: join-2
  api: JoinGroup
  v: 2
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-2
  api: SyncGroup
  v: 2
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: heartbeat-2
  api: Heartbeat
  v: 2
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: leave-2
  api: LeaveGroup
  v: 2
  body: {groupId: '${g.a}', memberId: '${c1}'}
- id: join-3
  api: JoinGroup
  v: 3
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-3
  api: SyncGroup
  v: 3
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: heartbeat-3
  api: Heartbeat
  v: 3
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: leave-3
  api: LeaveGroup
  v: 3
  body: {groupId: '${g.a}', members: [{memberId: '${c1}', groupInstanceId: null}]}
- id: id-4
  api: JoinGroup
  v: 4
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId}
  captureOnError: true
- id: join-4
  api: JoinGroup
  v: 4
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-4
  api: SyncGroup
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: heartbeat-4
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: leave-4
  api: LeaveGroup
  v: 4
  body: {groupId: '${g.a}', members: [{memberId: '${c1}', groupInstanceId: null}]}
- id: id-5
  api: JoinGroup
  v: 5
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId}
  captureOnError: true
- id: join-5
  api: JoinGroup
  v: 5
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-5
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: heartbeat-5
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: leave-5
  api: LeaveGroup
  v: 5
  body: {groupId: '${g.a}', members: [{memberId: '${c1}', groupInstanceId: null}]}
- id: id-6
  api: JoinGroup
  v: 6
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId}
  captureOnError: true
- id: join-6
  api: JoinGroup
  v: 6
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-6
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: heartbeat-6
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: leave-6
  api: LeaveGroup
  v: 5
  body: {groupId: '${g.a}', members: [{memberId: '${c1}', groupInstanceId: null}]}
- id: id-7
  api: JoinGroup
  v: 7
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId}
  captureOnError: true
- id: join-7
  api: JoinGroup
  v: 7
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-7
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: heartbeat-7
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: leave-7
  api: LeaveGroup
  v: 5
  body: {groupId: '${g.a}', members: [{memberId: '${c1}', groupInstanceId: null}]}
- id: id-8
  api: JoinGroup
  v: 8
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId}
  captureOnError: true
- id: join-8
  api: JoinGroup
  v: 8
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-8
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: heartbeat-8
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: leave-8
  api: LeaveGroup
  v: 5
  body: {groupId: '${g.a}', members: [{memberId: '${c1}', groupInstanceId: null}]}
- id: id-9
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId}
  captureOnError: true
- id: join-9
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: sync-9
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: heartbeat-9
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}'}
- id: leave-9
  api: LeaveGroup
  v: 5
  body: {groupId: '${g.a}', members: [{memberId: '${c1}', groupInstanceId: null}]}
- id: after
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/topicPartitions/*/partitions, /groups/*/members/*/targetAssignment/topicPartitions/*/partitions]
