# Prometheus alerts for Muster (docs/monitoring.md). Scrape each cluster as one job with "muster" in its name.
groups:
  - name: muster
    rules:
      - alert: MusterProcessDown
        expr: up{job=~".*muster.*"} == 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer scrapes."
          description: "Read its log, and run muster cluster status."

      - alert: MusterShardHasNoLeader
        expr: max by (job, namespace, shard) (muster_raft_is_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Shard {{ $labels.shard }} has no leader."
          description: "Its groups can neither rebalance nor commit. Bring a majority of the nodes back."

      - alert: MusterNoCoordinator
        expr: count by (job, namespace) (up{job=~".*muster.*"}) unless count by (job, namespace) (muster_raft_term)
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "No node of {{ $labels.job }} coordinates."
          description: "All nodes are down, or wait for each other at their first start. Read their logs."

      - alert: MusterNodeNotStarted
        expr: up{job=~".*muster.*"} == 1 unless on (job, instance) (muster_raft_term or muster_gateway_leaders_reachable)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not finish its start."
          description: "Its log says what it waits for. A node without data needs all other nodes."

      - alert: MusterNodeCutOff
        expr: muster_raft_has_leader == 0 and on (job, namespace, shard) muster_raft_is_leader == 1
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not hear the leader of shard {{ $labels.shard }}."
          description: "Check the network and the certificates between the nodes."

      - alert: MusterLinkCut
        expr: muster_raft_peer_reachable == 0 and on (job, namespace, peer) muster_raft_peer_reachable == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not reach {{ $labels.peer }}, which another node reaches."
          description: "Check the routes, firewalls and name resolution between the two. Stop no node until then."

      - alert: MusterNodeBehind
        expr: |-
          muster_raft_applied_index
          < on (job, namespace, shard) group_left () max by (job, namespace, shard) (muster_raft_commit_index offset 2m)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is over two minutes behind in shard {{ $labels.shard }}."
          description: "Check the node's disk and network."

      - alert: MusterLeaderChangesOften
        expr: max by (job, namespace, shard) (increase(muster_raft_leader_changes_total[15m])) > 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The leader of shard {{ $labels.shard }} keeps changing."
          description: "Look for starved processors, long collector pauses, slow disks and lost packets."

      - alert: MusterShardOverloaded
        expr: muster_coordinator_backlog_seconds > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Shard {{ $labels.shard }} has had a backlog for five minutes."
          description: "New groups start slowly, and lag is not sampled. Run muster tenants list to see who sends the most, or add processors."

      - alert: MusterCommitsSlow
        expr: histogram_quantile(0.99, sum by (job, namespace, shard, le) (rate(muster_raft_commit_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Shard {{ $labels.shard }} needs over 0.5 s for some log entries."
          description: "Rebalances wait for the log. Check the disks, and the network between the nodes."

      - alert: MusterGatewayWithoutBrokers
        expr: muster_gateway_upstream_reachable == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} reaches no broker."
          description: "Check Kafka, upstream.bootstrapServers and Muster's credentials."

      # It does not wait, because the replica may become the leader at any moment.
      - alert: MusterOffsetsMisplaced
        expr: max by (job, broker) (muster_gateway_direct_misplaced_replicas) > 0
        labels: {severity: critical}
        annotations:
          summary: "Broker {{ $labels.broker }} has {{ $value }} replicas of __consumer_offsets, but does not advertise Muster."
          description: "If one leads, clients on the direct listener are sent past Muster and fail. muster check-broker prints the reassignment."

      - alert: MusterDirectListenerFault
        expr: muster_gateway_direct_faults > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} finds a fault in the direct listener, or cannot check the layout."
          description: "muster doctor names the broker and the cause."

      - alert: MusterGatewayWithoutLeader
        expr: muster_gateway_leaders_reachable == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not reach every shard's leader."
          description: "Its clients cannot use Muster's groups. Check the quorum and the rpc ports."

      - alert: MusterGatewaySteppedAside
        expr: muster_gateway_stepped_aside == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} steps aside, because it is cut off from {{ $labels.reason }}."
          description: "Other gateways serve in its place. Check the network of its machine, and stop no other node until it is back."

      - alert: MusterGatewayCutOffFromClients
        expr: muster_gateway_clients_cut_off == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "Most clients of {{ $labels.instance }} seem not to reach it."
          description: "Clients are still sent to it. muster doctor names their addresses. If they stall, repair the network or stop that gateway."

      - alert: MusterGatewayAtLimit
        expr: rate(muster_gateway_client_disconnects_total{reason=~"max_connections.*|.*_memory_full"}[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} closes connections because of {{ $labels.reason }}."
          description: "The log names the clients. Raise the limit under gateway, or add gateways."

      - alert: MusterClaimsInTrouble
        expr: sum by (job, namespace) (muster_coordinator_claims{status="in_trouble"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Muster cannot claim {{ $value }} groups at the brokers."
          description: "Run muster groups list, then muster groups describe for the reason."

      - alert: MusterDecisionsFail
        expr: increase(muster_coordinator_failures_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "A decision in shard {{ $labels.shard }} ended in an exception."
          description: "This is a defect. While it lasts, muster doctor names the group. Please report it with the log of {{ $labels.instance }}."

      - alert: MusterAssignorFails
        expr: sum without (reason) (increase(muster_coordinator_assignor_failures_total[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A custom assignor fails in shard {{ $labels.shard }}, so a group cannot rebalance."
          description: "The log of {{ $labels.instance }} names the group, and muster groups explain says why."

      - alert: MusterShardStuck
        expr: muster_coordinator_stuck == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The thread of shard {{ $labels.shard }} is stuck on {{ $labels.instance }}."
          description: "Run muster doctor, stop the clients of the group that it names, and restart the node. Its log has the stack."

      - alert: MusterTopicWatchFails
        expr: muster_coordinator_overdue_topics > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Shard {{ $labels.shard }} gets no reports on {{ $value }} topics."
          description: "Their new partitions are not assigned. Run muster doctor, and check that Muster's principal may DESCRIBE them."

      - alert: MusterShardNearBudget
        expr: muster_coordinator_state_used_bytes / muster_coordinator_state_budget_bytes > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The groups of shard {{ $labels.shard }} take over 80% of their budget."
          description: "At 100% the largest tenant is refused; muster tenants list names it. Delete unused groups, or raise MUSTER_HEAP on all nodes."

      - alert: MusterStateRefused
        expr: rate(muster_coordinator_state_refusals_total[2m]) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Shard {{ $labels.shard }} refuses new state, because it or one of its groups is at its budget."
          description: "The log of {{ $labels.instance }} names the group. Delete unused groups, or raise MUSTER_HEAP on all nodes."

      - alert: MusterHeapNearlyFull
        expr: jvm_gc_live_data_size_bytes{job=~".*muster.*"} / jvm_gc_max_data_size_bytes > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Live data fills over 80% of the heap of {{ $labels.instance }}."
          description: "Raise MUSTER_HEAP on all nodes (docs/install.md)."

      - alert: MusterFilesNearLimit
        expr: process_files_open_files{job=~".*muster.*"} / process_files_max_files > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses over 80% of its file descriptors."
          description: "Each client connection needs two. Raise the limit of open files."

      - alert: MusterDiskHangs
        expr: muster_disk_hung == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} hangs, so the node cannot write its log."
          description: "Check its volume. The node recovers when the disk does. Stop no other node until then."

      - alert: MusterDiskLow
        expr: muster_disk_state{state="low"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is low on room."
          description: "Make room before the node refuses new groups (docs/operations.md)."

      - alert: MusterDiskNearlyFull
        expr: muster_disk_state{state="refusing_new_groups"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses new groups, because its disk is nearly full."
          description: "Make room now: the coordinator stops at the next watermark (docs/operations.md)."

      - alert: MusterDiskFull
        expr: muster_disk_state{state="stopping"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The coordinator of {{ $labels.instance }} is stopped, because its disk is full."
          description: "Make room, and it starts again by itself. Its gateway still passes records (docs/operations.md)."

      - alert: MusterDiskFillsUp
        expr: predict_linear(muster_disk_free_bytes[1h], 4 * 3600) < 0 and muster_disk_free_bytes / muster_disk_size_bytes < 0.2
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} will be full within four hours."
          description: "muster cluster status shows how much of it is Muster's (docs/operations.md)."

      # The last tenth of the lifetime, and at most 30 days. A CA that renews by itself does so earlier.
      - alert: MusterCertificateExpiresSoon
        expr: (muster_certificate_expiry_timestamp_seconds - time() > 0) < clamp_max(muster_certificate_lifetime_seconds / 10, 30 * 86400)
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.kind }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          description: "Renew it (docs/security.md). A process reads cluster.tlsDirectory only when it starts."

      - alert: MusterCertificateExpired
        expr: muster_certificate_expiry_timestamp_seconds <= time()
        labels: {severity: critical}
        annotations:
          summary: "The {{ $labels.kind }} certificate of {{ $labels.instance }} has expired, so new connections fail."
          description: "Renew it (docs/security.md). A process reads cluster.tlsDirectory only when it starts."

  # For the groups that monitoring.groups matches. A symptom must last two minutes. The window keeps an alert firing while a new leader
  # finds the symptom again.
  - name: muster-groups
    rules:
      - alert: MusterGroupStuck
        expr: max by (job, namespace, group) (max_over_time(muster_group_symptom{symptom="stuck"}[3m])) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} is stuck."
          description: "muster groups explain names the member and the partitions. muster groups skip passes over a record that cannot be processed."

      - alert: MusterGroupFlapping
        expr: max by (job, namespace, group) (max_over_time(muster_group_symptom{symptom="flapping"}[3m])) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} keeps rebalancing."
          description: "muster groups explain names the member that keeps leaving or timing out. Read its log."

      - alert: MusterGroupReadsNothing
        expr: max by (job, namespace, group) (max_over_time(muster_group_symptom{symptom="reads_nothing"}[3m])) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} leaves its records unread."
          description: "muster groups explain says why, such as a missing topic, or an application that has died or was refused."

      - alert: MusterGroupFallingBehind
        expr: max by (job, namespace, group) (max_over_time(muster_group_symptom{symptom="falling_behind"}[3m])) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} is falling behind."
          description: "muster groups explain names the partitions, and says whether retention is about to delete unread records."

      - alert: MusterGroupRecordsDeleted
        expr: max by (job, namespace, group) (max_over_time(muster_group_symptom{symptom="records_deleted"}[3m])) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} has lost unread records to retention."
          description: "muster groups explain counts them. Raise the topic's retention until the group has caught up."

      - alert: MusterGroupsOmitted
        expr: muster_coordinator_omitted_groups > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} publishes no metrics of {{ $value }} groups that match monitoring.groups."
          description: "Narrow the pattern, or raise monitoring.maxGroups. Very long or unprintable ids are always left out."
