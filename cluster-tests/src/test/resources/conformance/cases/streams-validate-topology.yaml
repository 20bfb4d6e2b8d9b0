topics: {foo: 2, bar: 2}
groupConfigs: {a: {streams.assignment.interval.ms: 0, streams.initial.rebalance.delay.ms: 0}}
steps:
- id: dup-src
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b0}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}', '${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: no-src
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b1}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: empty-id
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b2}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: bad-src-name
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b3}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [a/b], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: empty-src-name
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b4}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [''], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: dot-src
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b5}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [..], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: long-src
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b6}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${repeat:x:250}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: chg-parts
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b7}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [{name: '${n.c}', partitions: 2, replicationFactor: 1,
              topicConfigs: []}], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: chg-bad
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b8}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [{name: a b, partitions: 0, replicationFactor: 1,
              topicConfigs: []}], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: chg-empty
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b9}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [{name: '', partitions: 0, replicationFactor: 1,
              topicConfigs: []}], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: rep-bad
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b10}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [
            {name: a b, partitions: 0, replicationFactor: 1, topicConfigs: []}], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: rep-rf
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b12}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [{name: '${n.c2}', partitions: 0, replicationFactor: -2,
              topicConfigs: []}], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: sink-unknown
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b13}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: ['${t.zz}'],
          repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: sink-is-source
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b14}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: ['${t.bar}'],
          repartitionSourceTopics: [], copartitionGroups: []}, {subtopologyId: '1', sourceTopics: ['${t.bar}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: rep-no-sink
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b15}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [
            {name: '${t.r1}', partitions: 0, replicationFactor: 1, topicConfigs: []}], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: rep-sink-elsewhere
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b16}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: ['${t.r2}'],
          repartitionSourceTopics: [], copartitionGroups: []}, {subtopologyId: '1', sourceTopics: [], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [{name: '${t.r2}', partitions: 0, replicationFactor: 1, topicConfigs: []}], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: loop
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b17}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: ['${t.r3}'], repartitionSourceTopics: [
            {name: '${t.r4}', partitions: 0, replicationFactor: 1, topicConfigs: []}], copartitionGroups: []}, {subtopologyId: '1', sourceTopics: [], sourceTopicRegex: [],
          stateChangelogTopics: [], repartitionSinkTopics: ['${t.r4}'], repartitionSourceTopics: [{name: '${t.r3}', partitions: 0, replicationFactor: 1, topicConfigs: []}],
          copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: self-loop
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b18}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: ['${t.r5}'], repartitionSourceTopics: [
            {name: '${t.r5}', partitions: 0, replicationFactor: 1, topicConfigs: []}], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: cop-ok
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b19}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}', '${t.bar}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [],
          repartitionSourceTopics: [], copartitionGroups: [{sourceTopics: [0, 1], sourceTopicRegex: [], repartitionSourceTopics: []}]}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: cop-empty
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b20}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: [{sourceTopics: [], sourceTopicRegex: [], repartitionSourceTopics: []}]}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: cop-regex
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b21}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: [{sourceTopics: [0], sourceTopicRegex: [0], repartitionSourceTopics: []}]}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: regex-and-bad
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b23}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: [a/b], sourceTopicRegex: [a.*], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: same-chg-two-subs
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b24}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [{name: '${t.cc}', partitions: 0, replicationFactor: 1,
              topicConfigs: []}], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}, {subtopologyId: '1', sourceTopics: ['${t.bar}'], sourceTopicRegex: [],
          stateChangelogTopics: [{name: '${t.cc}', partitions: 0, replicationFactor: 1, topicConfigs: []}], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: chg-is-src
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b25}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: '0', sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [{name: '${t.foo}', partitions: 0, replicationFactor: 1,
              topicConfigs: []}], repartitionSinkTopics: [], repartitionSourceTopics: [], copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
- id: sub-dots
  api: StreamsGroupHeartbeat
  v: 1
  body: {groupId: '${g.b26}', memberId: '${u.m1}', memberEpoch: 0, rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [], clientTags: [], processId: p,
    topology: {epoch: 0, subtopologies: [{subtopologyId: a.b/c, sourceTopics: ['${t.foo}'], sourceTopicRegex: [], stateChangelogTopics: [], repartitionSinkTopics: [], repartitionSourceTopics: [],
          copartitionGroups: []}]}}
  strictMessages: true
  ignore: [/status/*/statusDetail]
