topics: {foo: 2}
groupConfigs: {a: {consumer.assignment.interval.ms: 0}}
steps:
- id: j
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, subscribedTopicNames: ['${t.foo}'], rebalanceTimeoutMs: 60000, topicPartitions: []}
  strictMessages: true
  capture: {e: /memberEpoch}
  counts: [/assignment/topicPartitions/*/partitions]
- id: c
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${e}', memberId: '${u.m1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 5, committedLeaderEpoch: -1,
            committedMetadata: ''}]}]}
- id: rm
  api: DeleteTopics
  v: 6
  body: {topics: [{name: '${t.foo}', topicId: AAAAAAAAAAAAAAAAAAAAAA}], timeoutMs: 10000}
  ignore: [/responses/*/topicId]
- id: gone
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${e}'}
  strictMessages: true
  repeatUntil: {/assignment: {notNull: true}, timeoutMs: 15000, intervalMs: 250}
  capture: {e: /memberEpoch}
  counts: [/assignment/topicPartitions/*/partitions]
- id: ack
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${e}', topicPartitions: []}
  strictMessages: true
  capture: {e: /memberEpoch}
  counts: [/assignment/topicPartitions/*/partitions]
- id: d
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/targetAssignment/topicPartitions/*/partitions, /groups/*/members/*/assignment/topicPartitions/*/partitions]
- id: f
  api: OffsetFetch
  v: 9
  body: {groups: [{groupId: '${g.a}', topics: [{name: '${t.foo}', partitionIndexes: [0]}], memberId: null, memberEpoch: -1}], requireStable: false}
  # A broker drops a topic from its metadata first, then removes the logs, and only then the committed offsets.
  repeatUntil: {/groups/0/topics/0/partitions/0/committedOffset: -1}
- id: hb
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${e}'}
  strictMessages: true
  capture: {e: /memberEpoch}
  counts: [/assignment/topicPartitions/*/partitions]
- id: commit-gone
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${e}', memberId: '${u.m1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 5, committedLeaderEpoch: -1,
            committedMetadata: ''}]}]}
- id: od
  api: OffsetDelete
  v: 0
  body: {groupId: '${g.a}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0}]}]}
- id: f2
  api: OffsetFetch
  v: 9
  body: {groups: [{groupId: '${g.a}', topics: [{name: '${t.foo}', partitionIndexes: [0]}], memberId: null, memberEpoch: -1}], requireStable: false}
