# Each story is healthy for 20 minutes and then goes wrong. No alert may fire before, and the story's alert must fire once after.
rule_files: [../../../../monitoring/alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="muster",instance="a"}', values: 1x20 0x40}
      - {series: 'muster_raft_term{job="muster",instance="a",shard="0"}', values: 1x20 stale}
    promql_expr_test:
      - &quiet {expr: ALERTS, eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="MusterProcessDown",alertstate="firing"})', eval_time: 50m, exp_samples: &once [{labels: '{}', value: 1}]}

  # Of an hour's certificate, six minutes count. One of two years has 31 days left, and one of a day has four hours.
  - interval: 1m
    input_series:
      - {series: 'muster_certificate_expiry_timestamp_seconds{job="muster",instance="a",kind="node"}', values: 2400x60}
      - {series: 'muster_certificate_lifetime_seconds{job="muster",instance="a",kind="node"}', values: 3600x60}
      - {series: 'muster_certificate_expiry_timestamp_seconds{job="muster",instance="a",kind="authority"}', values: 2678400x60}
      - {series: 'muster_certificate_lifetime_seconds{job="muster",instance="a",kind="authority"}', values: 63072000x60}
      - {series: 'muster_certificate_expiry_timestamp_seconds{job="muster",instance="a",kind="gateway"}', values: 14400x60}
      - {series: 'muster_certificate_lifetime_seconds{job="muster",instance="a",kind="gateway"}', values: 86400x60}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterCertificateExpiresSoon",alertstate="firing"})', eval_time: 37m, exp_samples: *once}
      - {expr: 'count(ALERTS{alertname="MusterCertificateExpired",alertstate="firing"})', eval_time: 41m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_gateway_stepped_aside{job="muster",instance="a",reason="leaders"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterGatewaySteppedAside",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_gateway_direct_misplaced_replicas{job="muster",instance="a",broker="7"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterOffsetsMisplaced",alertstate="firing",broker="7"})', eval_time: 21m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_gateway_direct_faults{job="muster",instance="a"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterDirectListenerFault",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_gateway_clients_cut_off{job="muster",instance="a"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterGatewayCutOffFromClients",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_raft_peer_reachable{job="muster",instance="a",peer="b"}', values: 1x20 0x40}
      - {series: 'muster_raft_peer_reachable{job="muster",instance="c",peer="b"}', values: 1x60}
      - {series: 'muster_raft_peer_reachable{job="muster",instance="a",peer="down"}', values: 0x60}
      - {series: 'muster_raft_peer_reachable{job="muster",instance="c",peer="down"}', values: 0x60}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterLinkCut",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_coordinator_backlog_seconds{job="muster",instance="a",shard="0"}', values: 0x20 3x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterShardOverloaded",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_disk_hung{job="muster",instance="a"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterDiskHangs",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_raft_is_leader{job="muster",instance="a",shard="0"}', values: 1x20 0x40}
      - {series: 'muster_raft_is_leader{job="muster",instance="b",shard="0"}', values: 0x60}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterShardHasNoLeader",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'up{job="muster",instance="a"}', values: 1x60}
      - {series: 'muster_raft_term{job="muster",instance="a",shard="0"}', values: 1x20 stale}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterNoCoordinator",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'up{job="muster",instance="a"}', values: 1x60}
      - {series: 'muster_raft_term{job="muster",instance="a",shard="0"}', values: 1x20 stale}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterNodeNotStarted",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_raft_has_leader{job="muster",instance="a",shard="0"}', values: 1x20 0x40}
      - {series: 'muster_raft_is_leader{job="muster",instance="b",shard="0"}', values: 1x60}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterNodeCutOff",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_raft_applied_index{job="muster",instance="a",shard="0"}', values: 0+100x20 2000x40}
      - {series: 'muster_raft_commit_index{job="muster",instance="b",shard="0"}', values: 50+100x60}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterNodeBehind",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_raft_leader_changes_total{job="muster",instance="a",shard="0"}', values: 1x8 4x11 4+1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterLeaderChangesOften",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_raft_commit_duration_seconds_bucket{job="muster",instance="a",shard="0",le="0.5"}', values: 0+10x20 200+9x40}
      - {series: 'muster_raft_commit_duration_seconds_bucket{job="muster",instance="a",shard="0",le="1.0"}', values: 0+10x60}
      - {series: 'muster_raft_commit_duration_seconds_bucket{job="muster",instance="a",shard="0",le="+Inf"}', values: 0+10x60}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterCommitsSlow",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_gateway_upstream_reachable{job="muster",instance="a"}', values: 1x20 0x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterGatewayWithoutBrokers",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_gateway_leaders_reachable{job="muster",instance="a"}', values: 1x20 0x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterGatewayWithoutLeader",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_gateway_client_disconnects_total{job="muster",instance="a",reason="max_connections"}', values: 0x20 0+1x40}
      - {series: 'muster_gateway_client_disconnects_total{job="muster",instance="a",reason="client_closed"}', values: 0+1x60}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterGatewayAtLimit",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_coordinator_claims{job="muster",instance="a",shard="0",status="in_trouble"}', values: 0x20 1x40}
      - {series: 'muster_coordinator_claims{job="muster",instance="a",shard="0",status="held"}', values: 9x60}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterClaimsInTrouble",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_coordinator_failures_total{job="muster",instance="a",shard="0"}', values: 0x40 1x20}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterDecisionsFail",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_coordinator_assignor_failures_total{job="muster",instance="a",shard="0",reason="timeout"}', values: 0x40 1+2x20}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterAssignorFails",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_coordinator_stuck{job="muster",instance="a",shard="0"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterShardStuck",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_coordinator_overdue_topics{job="muster",instance="a",shard="0"}', values: 0x20 3x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterTopicWatchFails",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_coordinator_state_used_bytes{job="muster",instance="a",shard="0"}', values: 70x20 90x40}
      - {series: 'muster_coordinator_state_budget_bytes{job="muster",instance="a",shard="0"}', values: 100x60}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterShardNearBudget",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_coordinator_state_refusals_total{job="muster",instance="a",shard="0"}', values: 0x8 1x11 1+1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterStateRefused",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'jvm_gc_live_data_size_bytes{job="muster",instance="a"}', values: 70x20 90x40}
      - {series: 'jvm_gc_max_data_size_bytes{job="muster",instance="a"}', values: 100x60}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterHeapNearlyFull",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'process_files_open_files{job="muster",instance="a"}', values: 70x20 90x40}
      - {series: 'process_files_max_files{job="muster",instance="a"}', values: 100x60}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterFilesNearLimit",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_disk_state{job="muster",instance="a",state="low"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterDiskLow",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_disk_state{job="muster",instance="a",state="refusing_new_groups"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterDiskNearlyFull",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_disk_state{job="muster",instance="a",state="stopping"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterDiskFull",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_disk_free_bytes{job="muster",instance="a"}', values: 1500x20 1500-30x40}
      - {series: 'muster_disk_size_bytes{job="muster",instance="a"}', values: 10000x60}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterDiskFillsUp",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_group_symptom{job="muster",instance="a",group="orders",symptom="stuck"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterGroupStuck",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_group_symptom{job="muster",instance="a",group="orders",symptom="flapping"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterGroupFlapping",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_group_symptom{job="muster",instance="a",group="orders",symptom="reads_nothing"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterGroupReadsNothing",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_group_symptom{job="muster",instance="a",group="orders",symptom="falling_behind"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterGroupFallingBehind",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_group_symptom{job="muster",instance="a",group="orders",symptom="records_deleted"}', values: 0x20 1x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterGroupRecordsDeleted",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  - interval: 1m
    input_series:
      - {series: 'muster_coordinator_omitted_groups{job="muster",instance="a"}', values: 0x20 7x40}
    promql_expr_test:
      - *quiet
      - {expr: 'count(ALERTS{alertname="MusterGroupsOmitted",alertstate="firing"})', eval_time: 50m, exp_samples: *once}

  # A symptom that lasts a minute fires nothing. An alert outlasts a change of the leader, and ends when its group is deleted.
  - interval: 1m
    input_series:
      - {series: 'muster_group_symptom{job="muster",instance="a",group="orders",symptom="stuck"}', values: 0x5 1 0x13 1x9 stale}
      - {series: 'muster_group_symptom{job="muster",instance="b",group="orders",symptom="stuck"}', values: _x31 0 1x18 stale}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[20m])', eval_time: 20m, exp_samples: []}
      - {expr: 'count(count_over_time(ALERTS{alertstate="firing"}[19m30s]) == 20)', eval_time: 49m, exp_samples: *once}
      - {expr: ALERTS, eval_time: 55m, exp_samples: []}

  # The query of keda.yaml has one value through a change of the leader, and none once the lag has been unknown for a minute.
  - interval: 15s
    input_series:
      - {series: 'muster_group_lag_records{job="muster",instance="a",group="orders"}', values: 5000x8 stale}
      - {series: 'muster_group_lag_records{job="muster",instance="b",group="orders"}', values: _x11 6000x8 stale}
      - {series: 'muster_group_lag_records{job="muster",instance="b",group="other"}', values: 90000x30}
    promql_expr_test:
      - expr: &keda 'max(last_over_time(muster_group_lag_records{job="muster", group="orders"}[1m]))'
        eval_time: 2m30s
        exp_samples: [{labels: '{}', value: 5000}]
      - {expr: *keda, eval_time: 2m45s, exp_samples: [{labels: '{}', value: 6000}]}
      - {expr: *keda, eval_time: 6m, exp_samples: []}

  # That of keda-load.yaml keeps the latest number through a change of the leader and a long outage.
  - interval: 15s
    input_series:
      - {series: 'muster_group_members_needed{job="muster",instance="a",group="orders"}', values: 9x8 stale}
      - {series: 'muster_group_members_needed{job="muster",instance="b",group="orders"}', values: _x20 6x8 7 stale}
    promql_expr_test:
      - expr: &needed 'max(last_over_time(muster_group_members_needed{job="muster", group="orders"}[1m])) or clamp_min(last_over_time(max(last_over_time(muster_group_members_needed{job="muster", group="orders"}[1m]))[7d:1m]), 1) or clamp_min(max(muster_group_members{job="muster", group="orders"}), 1) or vector(1)'
        eval_time: 2m30s
        exp_samples: [{labels: '{}', value: 9}]
      - {expr: *needed, eval_time: 4m, exp_samples: [{labels: '{}', value: 9}]}
      - {expr: *needed, eval_time: 6m, exp_samples: [{labels: '{}', value: 6}]}
      - {expr: *needed, eval_time: 8m20s, exp_samples: [{labels: '{}', value: 7}]}
      - {expr: *needed, eval_time: 1d, exp_samples: [{labels: '{}', value: 7}]}

  # Its second trigger gives the lag for the first two minutes of a delay, and 0 at all other times.
  - interval: 15s
    input_series:
      - {series: 'muster_group_lag_records{job="muster",instance="a",group="orders"}', values: 900x19 7000x40 stale}
      - {series: 'muster_group_lag_seconds{job="muster",instance="a",group="orders"}', values: 4x19 45x40 stale}
    promql_expr_test:
      - expr: &sudden 'max(muster_group_lag_records{job="muster", group="orders"}) and max(muster_group_lag_seconds{job="muster", group="orders"}) > 30 unless max(max_over_time(muster_group_lag_seconds{job="muster", group="orders"}[30m] offset 2m)) > 30 or vector(0)'
        eval_time: 6m
        exp_samples: [{labels: '{}', value: 7000}]
      - {expr: *sudden, eval_time: 4m, exp_samples: [{labels: '{}', value: 0}]}
      - {expr: *sudden, eval_time: 8m, exp_samples: [{labels: '{}', value: 0}]}
      - {expr: *sudden, eval_time: 1h, exp_samples: [{labels: '{}', value: 0}]}

  # It is 1 before the group exists, 0 while it rests, more once records wait, and 1 after it has expired.
  - interval: 15s
    input_series:
      - {series: 'muster_group_members_needed{job="muster",instance="a",group="orders"}', values: _x20 0x19 3x19 0x19 stale}
    promql_expr_test:
      - {expr: *needed, eval_time: 1m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: *needed, eval_time: 7m, exp_samples: [{labels: '{}', value: 0}]}
      - {expr: *needed, eval_time: 10m, exp_samples: [{labels: '{}', value: 3}]}
      - {expr: *needed, eval_time: 30m, exp_samples: [{labels: '{}', value: 1}]}

  # A classic group keeps its size.
  - interval: 15s
    input_series:
      - {series: 'muster_group_members{job="muster",instance="a",group="orders"}', values: 5x8}
    promql_expr_test:
      - {expr: *needed, eval_time: 1m, exp_samples: [{labels: '{}', value: 5}]}
