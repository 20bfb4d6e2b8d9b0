topics: {foo: 1}
groupConfigs: {s: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}, a: {consumer.assignment.interval.ms: 0}, h: {share.assignment.interval.ms: 0}}
steps:
- id: c
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, subscribedTopicNames: ['${t.foo}'], rebalanceTimeoutMs: 60000, topicPartitions: []}
  strictMessages: true
  capture: {e: /memberEpoch}
  counts: [/assignment/topicPartitions/*/partitions]
- id: s
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.s}', memberId: '${u.m1}', memberEpoch: 0, topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [],
          stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}]}, rebalanceTimeoutMs: 60000, processId: p-m1, activeTasks: [],
    standbyTasks: [], warmupTasks: [], clientTags: []}
  strictMessages: true
  capture: {se: /memberEpoch}
  counts: [/activeTasks/*/partitions, /standbyTasks/*/partitions, /partitionsByUserEndpoint/*/activePartitions/*/partitions]
- id: streams-on-c
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${se}'}
  strictMessages: true
  counts: [/activeTasks/*/partitions, /standbyTasks/*/partitions, /partitionsByUserEndpoint/*/activePartitions/*/partitions]
- id: streams-join-c
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m2}', memberEpoch: 0, topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [],
          stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}]}, rebalanceTimeoutMs: 60000, processId: p-m2, activeTasks: [],
    standbyTasks: [], warmupTasks: [], clientTags: []}
  strictMessages: true
  counts: [/activeTasks/*/partitions, /standbyTasks/*/partitions, /partitionsByUserEndpoint/*/activePartitions/*/partitions]
- id: streams-leave-c
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: -1}
  strictMessages: true
  counts: [/activeTasks/*/partitions, /standbyTasks/*/partitions, /partitionsByUserEndpoint/*/activePartitions/*/partitions]
- id: c-on-s
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.s}', memberId: '${u.m1}', memberEpoch: '${e}'}
  strictMessages: true
  counts: [/assignment/topicPartitions/*/partitions]
- id: c-join-s
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.s}', memberId: '${u.m2}', memberEpoch: 0, subscribedTopicNames: ['${t.foo}'], rebalanceTimeoutMs: 60000, topicPartitions: []}
  strictMessages: true
  counts: [/assignment/topicPartitions/*/partitions]
- id: c-leave-s
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.s}', memberId: '${u.m1}', memberEpoch: -1}
  strictMessages: true
  counts: [/assignment/topicPartitions/*/partitions]
- id: share-on-c
  api: ShareGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, subscribedTopicNames: ['${t.foo}']}
  strictMessages: true
- id: share-on-s
  api: ShareGroupHeartbeat
  v: 1
  body: {groupId: '${g.s}', memberId: '${u.m1}', memberEpoch: 0, subscribedTopicNames: ['${t.foo}']}
  strictMessages: true
- id: sd-on-c
  api: StreamsGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
  counts: [/groups/*/members/*/assignment/activeTasks/*/partitions, /groups/*/members/*/assignment/standbyTasks/*/partitions, /groups/*/members/*/assignment/warmupTasks/*/partitions,
    /groups/*/members/*/targetAssignment/activeTasks/*/partitions, /groups/*/members/*/targetAssignment/standbyTasks/*/partitions, /groups/*/members/*/targetAssignment/warmupTasks/*/partitions]
- id: cd-on-s
  api: ConsumerGroupDescribe
  v: 1
  body: {groupIds: ['${g.s}']}
  counts: [/groups/*/members/*/targetAssignment/topicPartitions/*/partitions, /groups/*/members/*/assignment/topicPartitions/*/partitions]
- id: share-desc
  api: ShareGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}', '${g.s}', '${g.none}']}
  strictMessages: true
- id: dg-c0
  api: DescribeGroups
  v: 0
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}']}
  strictMessages: true
- id: dg-c3
  api: DescribeGroups
  v: 3
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}'], includeAuthorizedOperations: false}
  strictMessages: true
- id: dg-c5
  api: DescribeGroups
  v: 5
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}'], includeAuthorizedOperations: false}
  strictMessages: true
- id: dg-c6
  api: DescribeGroups
  v: 6
  body: {groups: ['${g.a}'], includeAuthorizedOperations: false}
  strictMessages: true
- id: dgs
  api: DescribeGroups
  v: 6
  body: {groups: ['${g.a}', '${g.s}', '${g.none}'], includeAuthorizedOperations: true}
  strictMessages: true
- id: dgs5
  api: DescribeGroups
  v: 5
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.s}', '${g.none}'], includeAuthorizedOperations: false}
  strictMessages: true
- id: share-del-off
  api: DeleteShareGroupOffsets
  v: 0
  body: {groupId: '${g.a}', topics: [{topicName: '${t.foo}'}]}
  strictMessages: true
