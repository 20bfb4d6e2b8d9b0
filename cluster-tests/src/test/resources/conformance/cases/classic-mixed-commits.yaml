# A classic member commits and fetches by its generation, in every version.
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
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: c1-sync
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${c1g}', memberId: '${c1}', groupInstanceId: i1, protocolType: consumer, protocolName: range, assignments: []}
  capture: {c1a: /assignment}
  counts: [/assignment/*]
  decode: {/assignment: consumerAssignment}
- id: v2
  api: OffsetCommit
  v: 2
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 2}]}]}
- id: v3
  api: OffsetCommit
  v: 3
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 3}]}]}
- id: v4
  api: OffsetCommit
  v: 4
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 4}]}]}
- id: v5
  api: OffsetCommit
  v: 5
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- id: v6
  api: OffsetCommit
  v: 6
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 6}]}]}
- id: v7
  api: OffsetCommit
  v: 7
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 7}]}]}
- id: v8
  api: OffsetCommit
  v: 8
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 8}]}]}
- id: v9
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 9}]}]}
- id: ahead
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g+1}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: ahead-v2
  api: OffsetCommit
  v: 2
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g+1}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: before-it-had-them
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g-1}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: negative
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: -1, memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: unknown
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: x, topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: no-member
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: -1, memberId: '', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: other-instance
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', groupInstanceId: i2, topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 10}]}]}
- id: partition-of-another
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.bar}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: modern-v8
  api: OffsetCommit
  v: 8
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${n1e}', memberId: '${u.n1}', topics: [{name: '${t.bar}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: newcomer
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n2}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.bar}'], topicPartitions: []}
  capture: {n2e: /memberEpoch, n2a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: while-behind
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 11}]}]}
- id: rejoin
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', groupInstanceId: i1, protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: earlier-generation
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g-1}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 12}]}]}
- id: earlier-generation-of-another
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${c1g-1}', memberId: '${c1}', topics: [{name: '${t.bar}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: fetch
  api: OffsetFetch
  v: 9
  body: {groups: [{groupId: '${g.a}', memberId: '${c1}', memberEpoch: '${c1g}', topics: [{name: '${t.foo}', partitionIndexes: [0]}]}], requireStable: true}
- id: fetch-earlier
  api: OffsetFetch
  v: 9
  body: {groups: [{groupId: '${g.a}', memberId: '${c1}', memberEpoch: '${c1g-1}', topics: [{name: '${t.foo}', partitionIndexes: [0]}]}], requireStable: true}
- id: fetch-ahead
  api: OffsetFetch
  v: 9
  body: {groups: [{groupId: '${g.a}', memberId: '${c1}', memberEpoch: '${c1g+1}', topics: [{name: '${t.foo}', partitionIndexes: [0]}]}], requireStable: true}
- id: fetch-without-member
  api: OffsetFetch
  v: 9
  body: {groups: [{groupId: '${g.a}', memberId: null, memberEpoch: -1, topics: [{name: '${t.foo}', partitionIndexes: [0]}]}], requireStable: true}
