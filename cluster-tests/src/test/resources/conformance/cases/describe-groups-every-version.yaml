topics: {foo: 1}
groupConfigs: {a: {consumer.assignment.interval.ms: 0}, s: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}, e: {consumer.assignment.interval.ms: 0}}
steps:
- id: j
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
- id: je
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.e}', memberId: '${u.m1}', memberEpoch: 0, subscribedTopicNames: ['${t.foo}'], rebalanceTimeoutMs: 60000, topicPartitions: []}
  strictMessages: true
  counts: [/assignment/topicPartitions/*/partitions]
- id: le
  api: ConsumerGroupHeartbeat
  v: 1
  body: {groupId: '${g.e}', memberId: '${u.m1}', memberEpoch: -1}
  strictMessages: true
  counts: [/assignment/topicPartitions/*/partitions]
- id: k
  api: OffsetCommit
  v: 9
  body: {groupId: '${g.k}', generationIdOrMemberEpoch: -1, memberId: '', topics: [{name: '${t.foo}', partitions: [{partitionIndex: 0, committedOffset: 5, committedLeaderEpoch: -1,
            committedMetadata: ''}]}]}
- id: all-0-False
  api: DescribeGroups
  v: 0
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.s}', '${g.e}', '${g.k}', '${g.none}']}
  strictMessages: true
- id: dups-0-False
  api: DescribeGroups
  v: 0
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.a}', '${g.k}', '${g.a}', '${g.none}', '${g.none}']}
  strictMessages: true
- id: nobody-0
  api: DescribeGroups
  v: 0
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: []}
- id: empty-0
  api: DescribeGroups
  v: 0
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['', '${g.a}', ' ']}
  strictMessages: true
- id: all-1-False
  api: DescribeGroups
  v: 1
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.s}', '${g.e}', '${g.k}', '${g.none}']}
  strictMessages: true
- id: dups-1-False
  api: DescribeGroups
  v: 1
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.a}', '${g.k}', '${g.a}', '${g.none}', '${g.none}']}
  strictMessages: true
- id: nobody-1
  api: DescribeGroups
  v: 1
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: []}
- id: empty-1
  api: DescribeGroups
  v: 1
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['', '${g.a}', ' ']}
  strictMessages: true
- id: all-2-False
  api: DescribeGroups
  v: 2
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.s}', '${g.e}', '${g.k}', '${g.none}']}
  strictMessages: true
- id: dups-2-False
  api: DescribeGroups
  v: 2
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.a}', '${g.k}', '${g.a}', '${g.none}', '${g.none}']}
  strictMessages: true
- id: nobody-2
  api: DescribeGroups
  v: 2
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: []}
- id: empty-2
  api: DescribeGroups
  v: 2
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['', '${g.a}', ' ']}
  strictMessages: true
- id: all-3-False
  api: DescribeGroups
  v: 3
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.s}', '${g.e}', '${g.k}', '${g.none}'], includeAuthorizedOperations: false}
  strictMessages: true
- id: dups-3-False
  api: DescribeGroups
  v: 3
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.a}', '${g.k}', '${g.a}', '${g.none}', '${g.none}'], includeAuthorizedOperations: false}
  strictMessages: true
- id: all-3-True
  api: DescribeGroups
  v: 3
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.s}', '${g.e}', '${g.k}', '${g.none}'], includeAuthorizedOperations: true}
  strictMessages: true
- id: dups-3-True
  api: DescribeGroups
  v: 3
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.a}', '${g.k}', '${g.a}', '${g.none}', '${g.none}'], includeAuthorizedOperations: true}
  strictMessages: true
- id: nobody-3
  api: DescribeGroups
  v: 3
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: []}
- id: empty-3
  api: DescribeGroups
  v: 3
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['', '${g.a}', ' ']}
  strictMessages: true
- id: all-4-False
  api: DescribeGroups
  v: 4
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.s}', '${g.e}', '${g.k}', '${g.none}'], includeAuthorizedOperations: false}
  strictMessages: true
- id: dups-4-False
  api: DescribeGroups
  v: 4
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.a}', '${g.k}', '${g.a}', '${g.none}', '${g.none}'], includeAuthorizedOperations: false}
  strictMessages: true
- id: all-4-True
  api: DescribeGroups
  v: 4
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.s}', '${g.e}', '${g.k}', '${g.none}'], includeAuthorizedOperations: true}
  strictMessages: true
- id: dups-4-True
  api: DescribeGroups
  v: 4
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.a}', '${g.k}', '${g.a}', '${g.none}', '${g.none}'], includeAuthorizedOperations: true}
  strictMessages: true
- id: nobody-4
  api: DescribeGroups
  v: 4
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: []}
- id: empty-4
  api: DescribeGroups
  v: 4
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['', '${g.a}', ' ']}
  strictMessages: true
- id: all-5-False
  api: DescribeGroups
  v: 5
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.s}', '${g.e}', '${g.k}', '${g.none}'], includeAuthorizedOperations: false}
  strictMessages: true
- id: dups-5-False
  api: DescribeGroups
  v: 5
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.a}', '${g.k}', '${g.a}', '${g.none}', '${g.none}'], includeAuthorizedOperations: false}
  strictMessages: true
- id: all-5-True
  api: DescribeGroups
  v: 5
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.s}', '${g.e}', '${g.k}', '${g.none}'], includeAuthorizedOperations: true}
  strictMessages: true
- id: dups-5-True
  api: DescribeGroups
  v: 5
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['${g.a}', '${g.a}', '${g.k}', '${g.a}', '${g.none}', '${g.none}'], includeAuthorizedOperations: true}
  strictMessages: true
- id: nobody-5
  api: DescribeGroups
  v: 5
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: []}
- id: empty-5
  api: DescribeGroups
  v: 5
  decode: {/groups/*/members/*/memberMetadata: consumerSubscription, /groups/*/members/*/memberAssignment: consumerAssignment}
  body: {groups: ['', '${g.a}', ' ']}
  strictMessages: true
- id: all-6-False
  api: DescribeGroups
  v: 6
  body: {groups: ['${g.a}', '${g.s}', '${g.e}', '${g.k}', '${g.none}'], includeAuthorizedOperations: false}
  strictMessages: true
- id: dups-6-False
  api: DescribeGroups
  v: 6
  body: {groups: ['${g.a}', '${g.a}', '${g.k}', '${g.a}', '${g.none}', '${g.none}'], includeAuthorizedOperations: false}
  strictMessages: true
- id: all-6-True
  api: DescribeGroups
  v: 6
  body: {groups: ['${g.a}', '${g.s}', '${g.e}', '${g.k}', '${g.none}'], includeAuthorizedOperations: true}
  strictMessages: true
- id: dups-6-True
  api: DescribeGroups
  v: 6
  body: {groups: ['${g.a}', '${g.a}', '${g.k}', '${g.a}', '${g.none}', '${g.none}'], includeAuthorizedOperations: true}
  strictMessages: true
- id: nobody-6
  api: DescribeGroups
  v: 6
  body: {groups: []}
- id: empty-6
  api: DescribeGroups
  v: 6
  body: {groups: ['', '${g.a}', ' ']}
  strictMessages: true
