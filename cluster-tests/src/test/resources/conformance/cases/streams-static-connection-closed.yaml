topics: {foo: 1}
groupConfigs: {a: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}}
steps:
- id: join
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p1, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}, instanceId: i1}
  conn: killed
- id: twin
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m2}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p1, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}, instanceId: i1}
  conn: twin
- id: restarted
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m3}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p1, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}, instanceId: i1}
  closeConn: killed
  conn: restarted
  repeatUntil: {/activeTasks: {notNull: true}, timeoutMs: 10000, intervalMs: 100}
