topics: {foo: 1}
steps:
- id: join
  api: JoinGroup
  v: 3
  body: {groupId: '${g.a}', sessionTimeoutMs: 60000, rebalanceTimeoutMs: 20000, memberId: '', protocolType: consumer, protocols: [{name: stream, metadata: '${sub:foo}'}]}
  decode: {/members/*/metadata: consumerSubscription}
  capture: {m1: /memberId, gen: /generationId}
- id: sync
  api: SyncGroup
  v: 5
  body: {groupId: '${g.a}', generationId: '${gen}', memberId: '${m1}', protocolType: consumer, protocolName: stream, assignments: [{memberId: '${m1}', assignment: '${asg:foo=0}'}]}
  decode: {/assignment: consumerAssignment}
- id: streams
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.s1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p1, clientTags: [], topology: {epoch: 0,
      subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
- id: classic-heartbeat
  api: Heartbeat
  v: 4
  body: {groupId: '${g.a}', generationId: '${gen}', memberId: '${m1}'}
- id: describe
  api: StreamsGroupDescribe
  v: 1
  body: {groupIds: ['${g.a}']}
