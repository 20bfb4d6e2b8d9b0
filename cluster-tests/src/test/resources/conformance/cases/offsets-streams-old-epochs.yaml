topics: {foo: 2, bar: 1, rep: 1}
groupConfigs:
  a: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}
  b: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}
steps:
# m1 keeps one task for three epochs, and gives the other to m2 and gets it back.
- id: join
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p-m1, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}}
  capture: {e1: /memberEpoch}
  record: false
- id: join2
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m2}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p-m2, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}}
  capture: {f1: /memberEpoch}
  record: false
- id: told
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${e1}'}
  capture: {kept: /activeTasks/0/partitions/0}
  record: false
- id: revoked
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${e1}', activeTasks: [{subtopologyId: '0', partitions: ['${kept}']}], standbyTasks: [], warmupTasks: []}
  capture: {e2: /memberEpoch}
  record: false
- id: second
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m2}', memberEpoch: '${f1}'}
  capture: {moved: /activeTasks/0/partitions/0}
  record: false
  repeatUntil: {/activeTasks: {size: 1}, timeoutMs: 15000}
- id: leave
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m2}', memberEpoch: -1}
  record: false
- id: back
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${e2}'}
  capture: {e3: /memberEpoch}
  record: false
- id: rack
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${e3}', rackId: r1}
  capture: {e4: /memberEpoch}
  record: false
- id: rack2
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${e4}', rackId: r2}
  record: false
- id: init
  api: InitProducerId
  v: 4
  body: {transactionalId: '${n.tx}', transactionTimeoutMs: 60000, producerId: -1, producerEpoch: -1}
  capture: {pid: /producerId, pe: /producerEpoch}
  repeatUntil: {/errorCode: 0, timeoutMs: 20000}
- id: add
  api: AddOffsetsToTxn
  v: 3
  body: {transactionalId: '${n.tx}', producerId: '${pid}', producerEpoch: '${pe}', groupId: '${g.a}'}
  repeatUntil: {/errorCode: 0, timeoutMs: 20000}
- id: kept
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${e1}', memberId: '${u.m1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: '${kept}',
          committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: ''}]}]}
  ignore: [/topics/0/partitions/0/partitionIndex]
- id: before-it-was-lost
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${e1}', memberId: '${u.m1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: '${moved}',
          committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: ''}]}]}
  ignore: [/topics/0/partitions/0/partitionIndex]
- id: while-it-was-lost
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${e2}', memberId: '${u.m1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: '${moved}',
          committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: ''}]}]}
  ignore: [/topics/0/partitions/0/partitionIndex]
- id: since-it-is-back
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.a}', generationIdOrMemberEpoch: '${e3}', memberId: '${u.m1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: '${moved}',
          committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: ''}]}]}
  ignore: [/topics/0/partitions/0/partitionIndex]
- id: txn-kept
  api: TxnOffsetCommit
  v: 4
  body: {transactionalId: '${n.tx}', producerId: '${pid}', producerEpoch: '${pe}',
    groupId: '${g.a}', generationIdOrMemberEpoch: '${e1}', memberId: '${u.m1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: '${kept}',
          committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: ''}]}]}
  ignore: [/topics/0/partitions/0/partitionIndex]
- id: txn-before-it-was-lost
  api: TxnOffsetCommit
  v: 4
  body: {transactionalId: '${n.tx}', producerId: '${pid}', producerEpoch: '${pe}',
    groupId: '${g.a}', generationIdOrMemberEpoch: '${e1}', memberId: '${u.m1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: '${moved}',
          committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: ''}]}]}
  ignore: [/topics/0/partitions/0/partitionIndex]
- id: txn-since-it-is-back
  api: TxnOffsetCommit
  v: 4
  body: {transactionalId: '${n.tx}', producerId: '${pid}', producerEpoch: '${pe}',
    groupId: '${g.a}', generationIdOrMemberEpoch: '${e3}', memberId: '${u.m1}', topics: [{name: '${t.foo}', partitions: [{partitionIndex: '${moved}',
          committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: ''}]}]}
  ignore: [/topics/0/partitions/0/partitionIndex]
- id: end
  api: EndTxn
  v: 4
  body: {transactionalId: '${n.tx}', producerId: '${pid}', producerEpoch: '${pe}', committed: true}
  repeatUntil: {/errorCode: 0, timeoutMs: 20000}
# A static member's successor keeps its tasks, of which one reads a repartition topic.
- id: static
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b}', memberId: '${u.m3}', memberEpoch: 0, instanceId: i1, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p-m3, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.bar}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: ['${t.rep}'],
          repartitionSourceTopics: [], copartitionGroups: []},
        {subtopologyId: '1', sourceTopics: [], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [{name: '${t.rep}', partitions: 0, replicationFactor: 0, topicConfigs: []}], copartitionGroups: []}]}}
  capture: {s1: /memberEpoch}
  record: false
- id: static-rack
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b}', memberId: '${u.m3}', memberEpoch: '${s1}', instanceId: i1, rackId: r1}
  capture: {s2: /memberEpoch}
  record: false
- id: static-rack2
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b}', memberId: '${u.m3}', memberEpoch: '${s2}', instanceId: i1, rackId: r2}
  record: false
- id: repartition
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.b}', generationIdOrMemberEpoch: '${s1}', memberId: '${u.m3}', topics: [{name: '${t.rep}', partitions: [{partitionIndex: 0,
          committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: ''}]}]}
  ignore: [/topics/0/partitions/0/partitionIndex]
- id: repartition-too-old
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.b}', generationIdOrMemberEpoch: '${s1-1}', memberId: '${u.m3}', topics: [{name: '${t.rep}', partitions: [{partitionIndex: 0,
          committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: ''}]}]}
  ignore: [/topics/0/partitions/0/partitionIndex]
- id: away
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b}', memberId: '${u.m3}', memberEpoch: -2, instanceId: i1}
  record: false
- id: while-away
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.b}', generationIdOrMemberEpoch: '${s1}', memberId: '${u.m3}', topics: [{name: '${t.bar}', partitions: [{partitionIndex: 0,
          committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: ''}]}]}
  ignore: [/topics/0/partitions/0/partitionIndex]
- id: successor
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b}', memberId: '${u.m4}', memberEpoch: 0, instanceId: i1, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p-m4, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.bar}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: ['${t.rep}'],
          repartitionSourceTopics: [], copartitionGroups: []},
        {subtopologyId: '1', sourceTopics: [], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [{name: '${t.rep}', partitions: 0, replicationFactor: 0, topicConfigs: []}], copartitionGroups: []}]}}
  record: false
- id: of-the-successor
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.b}', generationIdOrMemberEpoch: '${s1}', memberId: '${u.m4}', topics: [{name: '${t.bar}', partitions: [{partitionIndex: 0,
          committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: ''}]}]}
  ignore: [/topics/0/partitions/0/partitionIndex]
- id: of-the-predecessor
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.b}', generationIdOrMemberEpoch: '${s1}', memberId: '${u.m3}', topics: [{name: '${t.bar}', partitions: [{partitionIndex: 0,
          committedOffset: 1, committedLeaderEpoch: -1, committedMetadata: ''}]}]}
  ignore: [/topics/0/partitions/0/partitionIndex]
