topics: {foo: 2}
groupConfigs: {a: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}}
steps:
- id: regex-first
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p1, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [], sourceTopicRegex: [a.*], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
- id: rx-nogroup
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p, topology: {
      epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [], sourceTopicRegex: [a], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
- id: rx-nomember
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p, topology: {
      epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [], sourceTopicRegex: [a], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
- id: rx-hb
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 3, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [], sourceTopicRegex: [a], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
- id: rx-leave
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: -1, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [], sourceTopicRegex: [a], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
- id: regex
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], processId: p1, clientTags: [],
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [], sourceTopicRegex: ['(old-)?${t.foo}'], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
  capture: {e: /memberEpoch}
- id: matched
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.a}', memberId: '${u.m1}', memberEpoch: '${e}'}
  strictMessages: true
  repeatUntil: {/activeTasks: {notNull: true}, timeoutMs: 15000, intervalMs: 200}
