# A classic member commits in a transaction by its generation.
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
- id: init
  api: InitProducerId
  v: 5
  body: {transactionalId: '${n.tx}', transactionTimeoutMs: 60000, producerId: -1, producerEpoch: -1}
  capture: {pid: /producerId, pe: /producerEpoch}
  repeatUntil: {/errorCode: 0, timeoutMs: 20000}
- id: current
  api: TxnOffsetCommit
  v: 5
  body: {transactionalId: '${n.tx}', groupId: '${g.a}', producerId: '${pid}', producerEpoch: '${pe}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 1}]}]}
- id: v3
  api: TxnOffsetCommit
  v: 3
  body: {transactionalId: '${n.tx}', groupId: '${g.a}', producerId: '${pid}', producerEpoch: '${pe}', generationIdOrMemberEpoch: '${c1g}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 2}]}]}
- id: ahead
  api: TxnOffsetCommit
  v: 5
  body: {transactionalId: '${n.tx}', groupId: '${g.a}', producerId: '${pid}', producerEpoch: '${pe}', generationIdOrMemberEpoch: '${c1g+1}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 3}]}]}
- id: ahead-v3
  api: TxnOffsetCommit
  v: 3
  body: {transactionalId: '${n.tx}', groupId: '${g.a}', producerId: '${pid}', producerEpoch: '${pe}', generationIdOrMemberEpoch: '${c1g+1}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 3}]}]}
- id: before-it-had-them
  api: TxnOffsetCommit
  v: 5
  body: {transactionalId: '${n.tx}', groupId: '${g.a}', producerId: '${pid}', producerEpoch: '${pe}', generationIdOrMemberEpoch: '${c1g-1}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 4}]}]}
- id: unknown
  api: TxnOffsetCommit
  v: 5
  body: {transactionalId: '${n.tx}', groupId: '${g.a}', producerId: '${pid}', producerEpoch: '${pe}', generationIdOrMemberEpoch: '${c1g}', memberId: x, topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 5}]}]}
- id: ahead-v6
  api: TxnOffsetCommit
  v: 6
  body: {transactionalId: '${n.tx}', groupId: '${g.a}', producerId: '${pid}', producerEpoch: '${pe}', generationIdOrMemberEpoch: '${c1g+1}', memberId: '${c1}', topics: [{topicId: '${id.foo}', partitions: [{partitionIndex: 0, committedOffset: 3}]}]}
- id: newcomer
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.n2}', memberEpoch: 0, rebalanceTimeoutMs: 60000, subscribedTopicNames: ['${t.bar}'], topicPartitions: []}
  capture: {n2e: /memberEpoch, n2a: /assignment/topicPartitions}
  counts: [/assignment/topicPartitions/*/partitions]
- id: rejoin
  api: JoinGroup
  v: 9
  body: {groupId: '${g.a}', sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: '${c1}', protocolType: consumer, protocols: [{name: range, metadata: '${sub:foo}'}]}
  capture: {c1: /memberId, c1g: /generationId}
- id: earlier-generation
  api: TxnOffsetCommit
  v: 5
  body: {transactionalId: '${n.tx}', groupId: '${g.a}', producerId: '${pid}', producerEpoch: '${pe}', generationIdOrMemberEpoch: '${c1g-1}', memberId: '${c1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 6}]}]}
- id: end
  api: EndTxn
  v: 5
  body: {transactionalId: '${n.tx}', producerId: '${pid}', producerEpoch: '${pe}', committed: true}
  repeatUntil: {/errorCode: 0, timeoutMs: 20000}
- id: committed
  api: OffsetFetch
  v: 9
  body: {groups: [{groupId: '${g.a}', memberId: null, memberEpoch: -1, topics: [{name: '${t.foo}', partitionIndexes: [0]}]}], requireStable: true}
  repeatUntil: {/groups/0/topics/0/partitions/0/errorCode: 0}
