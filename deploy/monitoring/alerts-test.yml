# promtool test rules alerts-test.yml
# Each alert must fire for the cluster "bad", and not for the cluster "good".
rule_files: [alerts.yml]
evaluation_interval: 5m
tests:
  # Servers: their targets have no kind, and a single one has no other master to lose.
  - interval: 1m
    input_series:
      - {series: 'muster_ready{cluster="good",kind="master"}', values: 1x60}
      - {series: 'muster_ready{cluster="bad",kind="master"}', values: 0x60}
      - {series: 'muster_master_is_leader{cluster="good",kind="master"}', values: 1x60}
      - {series: 'muster_master_members{cluster="good",kind="master"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname=~"MusterNoLeader|MusterMemberDown",alertstate="firing"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'up{cluster="good",job="muster",kind="master"}', values: 1x60}
      - {series: 'up{cluster="bad",job="muster",kind="master"}', values: 1x60}
      - {series: 'muster_master_is_leader{cluster="good"}', values: 1x60}
      - {series: 'muster_master_is_leader{cluster="bad"}', values: 1 stale}
      - {series: 'muster_ready{cluster="good"}', values: 1x60}
      - {series: 'muster_ready{cluster="bad"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterNoLeader",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_master_witness_delay_seconds{cluster="good"}', values: 1x60}
      - {series: 'muster_master_witness_delay_seconds{cluster="bad"}', values: 11x60}
      - {series: 'muster_master_is_leader{cluster="good"}', values: 1x60}
      - {series: 'muster_master_is_leader{cluster="bad"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterNotReleased",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_master_disagreements_total{cluster="good"}', values: 1x60}
      - {series: 'muster_master_disagreements_total{cluster="bad"}', values: 0x42 1x20}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterReplicasDisagree",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_ready{cluster="good",kind="master",instance="a"}', values: 1x60}
      - {series: 'muster_ready{cluster="bad",kind="master",instance="a"}', values: 1x60}
      - {series: 'muster_ready{cluster="good",kind="master",instance="b"}', values: 1x60}
      - {series: 'muster_ready{cluster="bad",kind="master",instance="b"}', values: 1x60}
      - {series: 'muster_ready{cluster="good",kind="master",instance="c"}', values: 1x60}
      - {series: 'muster_ready{cluster="bad",kind="master",instance="c"}', values: 1 stale}
      - {series: 'muster_master_members{cluster="good"}', values: 3x60}
      - {series: 'muster_master_members{cluster="bad"}', values: 3x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterMemberDown",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_ready{cluster="good",kind="master",instance="a"}', values: 1x60}
      - {series: 'muster_ready{cluster="bad",kind="master",instance="a"}', values: 1x60}
      - {series: 'muster_ready{cluster="good",kind="master",instance="b"}', values: 1x60}
      - {series: 'muster_ready{cluster="bad",kind="master",instance="b"}', values: 1x60}
      - {series: 'muster_ready{cluster="good",kind="master",instance="c"}', values: 1x60}
      - {series: 'muster_ready{cluster="bad",kind="master",instance="c"}', values: 1 stale}
      - {series: 'muster_master_members{cluster="good"}', values: 3x60}
      - {series: 'muster_master_members{cluster="bad"}', values: 3x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterMemberDown",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_master_log_commit_bytes{cluster="good"}', values: 20000000x60}
      - {series: 'muster_master_log_commit_bytes{cluster="bad"}', values: 20000000x60}
      - {series: 'muster_master_log_applied_bytes{cluster="good"}', values: 19000000x60}
      - {series: 'muster_master_log_applied_bytes{cluster="bad"}', values: 1000000x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterReplicaBehind",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_master_elections_total{cluster="good",cause="other"}', values: 1x40 2x20}
      - {series: 'muster_master_elections_total{cluster="bad",cause="other"}', values: 1x40 4x20}
      - {series: 'muster_master_elections_total{cluster="good",cause="handover"}', values: 0+1x60}
      - {series: 'muster_master_elections_total{cluster="bad",cause="handover"}', values: 0+1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterElections",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_disk_sync_seconds_bucket{cluster="good",le="0.1"}', values: 0+60x60}
      - {series: 'muster_disk_sync_seconds_bucket{cluster="bad",le="0.1"}', values: 0x60}
      - {series: 'muster_disk_sync_seconds_bucket{cluster="good",le="0.2"}', values: 0+60x60}
      - {series: 'muster_disk_sync_seconds_bucket{cluster="bad",le="0.2"}', values: 0+60x60}
      - {series: 'muster_disk_sync_seconds_bucket{cluster="good",le="+Inf"}', values: 0+60x60}
      - {series: 'muster_disk_sync_seconds_bucket{cluster="bad",le="+Inf"}', values: 0+60x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterDiskSlow",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_disk_sync_seconds_bucket{cluster="good",le="0.5"}', values: 0+60x60}
      - {series: 'muster_disk_sync_seconds_bucket{cluster="bad",le="0.5"}', values: 0x60}
      - {series: 'muster_disk_sync_seconds_bucket{cluster="good",le="1"}', values: 0+60x60}
      - {series: 'muster_disk_sync_seconds_bucket{cluster="bad",le="1"}', values: 0+60x60}
      - {series: 'muster_disk_sync_seconds_bucket{cluster="good",le="+Inf"}', values: 0+60x60}
      - {series: 'muster_disk_sync_seconds_bucket{cluster="bad",le="+Inf"}', values: 0+60x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterDiskSlow",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_disk_free_bytes{cluster="good",dir="data"}', values: 1000-1x60}
      - {series: 'muster_disk_free_bytes{cluster="bad",dir="data"}', values: 1000-5x60}
      - {series: 'muster_disk_low_bytes{cluster="good"}', values: 100x60}
      - {series: 'muster_disk_low_bytes{cluster="bad"}', values: 100x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterDiskFills",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'aeron_mapped_bytes{cluster="good"}', values: 70x60}
      - {series: 'aeron_mapped_bytes{cluster="bad"}', values: 90x60}
      - {series: 'muster_disk_size_bytes{cluster="good",dir="driver"}', values: 100x60}
      - {series: 'muster_disk_size_bytes{cluster="bad",dir="driver"}', values: 100x60}
      - {series: 'muster_disk_size_bytes{cluster="in-data",dir="driver"}', values: 100x60}
      - {series: 'muster_disk_size_bytes{cluster="in-data",dir="data"}', values: 100x60}
      - {series: 'muster_disk_free_bytes{cluster="in-data",dir="driver"}', values: 10x60}
      - {series: 'muster_disk_free_bytes{cluster="good",dir="driver"}', values: 30x60}
      - {series: 'muster_disk_free_bytes{cluster="bad",dir="driver"}', values: 30x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterShmFills",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_master_snapshot_last_success_timestamp_seconds{cluster="good"}', values: 2000x60}
      - {series: 'muster_master_snapshot_last_success_timestamp_seconds{cluster="bad"}', values: 0x60}
      - {series: 'process_start_time_seconds{cluster="good"}', values: 1x60}
      - {series: 'process_start_time_seconds{cluster="bad"}', values: 1x60}
      - {series: 'muster_master_snapshot_interval_seconds{cluster="good"}', values: 600x60}
      - {series: 'muster_master_snapshot_interval_seconds{cluster="bad"}', values: 600x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterSnapshotOld",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_backup_last_success_timestamp_seconds{cluster="good"}', values: 0x60}
      - {series: 'muster_backup_last_success_timestamp_seconds{cluster="bad"}', values: -7200x60}
      - {series: 'muster_backup_verified_timestamp_seconds{cluster="good"}', values: -7200x60}
      - {series: 'muster_backup_verified_timestamp_seconds{cluster="bad"}', values: -7200x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterBackupOld",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_control_seconds_bucket{cluster="good",le="0.1"}', values: 0+60x60}
      - {series: 'muster_control_seconds_bucket{cluster="bad",le="0.1"}', values: 0x60}
      - {series: 'muster_control_seconds_bucket{cluster="good",le="0.2"}', values: 0+60x60}
      - {series: 'muster_control_seconds_bucket{cluster="bad",le="0.2"}', values: 0+60x60}
      - {series: 'muster_control_seconds_bucket{cluster="good",le="+Inf"}', values: 0+60x60}
      - {series: 'muster_control_seconds_bucket{cluster="bad",le="+Inf"}', values: 0+60x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterControlSlow",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_game_ticks_skipped_total{cluster="good"}', values: 0+1x60}
      - {series: 'muster_game_ticks_skipped_total{cluster="bad"}', values: 0+20x60}
      - {series: 'muster_game_ticks_total{cluster="good"}', values: 0+10000x60}
      - {series: 'muster_game_ticks_total{cluster="bad"}', values: 0+10000x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterTicksLate",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_session_connections{cluster="good"}', values: 80x60}
      - {series: 'muster_session_connections{cluster="bad"}', values: 90x60}
      - {series: 'muster_session_connections_limit{cluster="good"}', values: 100x60}
      - {series: 'muster_session_connections_limit{cluster="bad"}', values: 100x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterFull",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  # A server whose other connections are those of its page.
  - interval: 1m
    input_series:
      - {series: 'muster_master_is_leader{cluster="good"}', values: 1x60}
      - {series: 'muster_session_connections{cluster="good"}', values: 100x60}
      - {series: 'muster_session_users{cluster="good"}', values: 80x60}
      - {series: 'muster_session_users{cluster="bad"}', values: 90x60}
      - {series: 'muster_session_connections_limit{cluster="good"}', values: 100x60}
      - {series: 'muster_session_connections_limit{cluster="bad"}', values: 100x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterFull",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_game_instances{cluster="good"}', values: 80x60}
      - {series: 'muster_game_instances{cluster="bad"}', values: 90x60}
      - {series: 'muster_game_instances_limit{cluster="good"}', values: 100x60}
      - {series: 'muster_game_instances_limit{cluster="bad"}', values: 100x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterFull",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_match_tickets{cluster="good"}', values: 80x60}
      - {series: 'muster_match_tickets{cluster="bad"}', values: 90x60}
      - {series: 'muster_match_tickets_limit{cluster="good"}', values: 100x60}
      - {series: 'muster_match_tickets_limit{cluster="bad"}', values: 100x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterFull",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_master_records{cluster="good",table="users"}', values: 79x60}
      - {series: 'muster_master_records_limit{cluster="good",table="users"}', values: 100x60}
      - {series: 'muster_master_records{cluster="good",table="results"}', values: 100x60}
      - {series: 'muster_master_records_limit{cluster="good",table="results"}', values: 100x60}
      - {series: 'muster_master_records{cluster="bad",table="users"}', values: 90x60}
      - {series: 'muster_master_records_limit{cluster="bad",table="users"}', values: 100x60}
      - {series: 'muster_master_records{cluster="bad",table="scores"}', values: 80x60}
      - {series: 'muster_master_records_limit{cluster="bad",table="scores"}', values: 100x60}
      - {series: 'muster_master_records{cluster="bad",table="feed"}', values: 40x60}
      - {series: 'muster_master_records_limit{cluster="bad",table="feed"}', values: 100x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterFull",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 3}]
  - interval: 1m
    input_series:
      - {series: 'muster_master_outbox_max_bytes{cluster="good"}', values: 80x60}
      - {series: 'muster_master_outbox_max_bytes{cluster="bad"}', values: 90x60}
      - {series: 'muster_master_outbox_limit_bytes{cluster="good"}', values: 100x60}
      - {series: 'muster_master_outbox_limit_bytes{cluster="bad"}', values: 100x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterFull",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'process_open_fds{cluster="good",job="muster"}', values: 80x60}
      - {series: 'process_open_fds{cluster="bad",job="muster"}', values: 90x60}
      - {series: 'process_max_fds{cluster="good",job="muster"}', values: 100x60}
      - {series: 'process_max_fds{cluster="bad",job="muster"}', values: 100x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterFull",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_draining{cluster="good"}', values: 1x60}
      - {series: 'muster_draining{cluster="bad"}', values: 1x60}
      - {series: 'muster_game_instances{cluster="good"}', values: 2x60}
      - {series: 'muster_game_instances{cluster="bad"}', values: 2x60}
      - {series: 'muster_master_operations_running{cluster="good",operation="drain"}', values: 1x60}
      - {series: 'muster_master_operations_running{cluster="bad",operation="drain"}', values: 0x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterDrainStuck",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'up{cluster="good",job="muster"}', values: 1x44 0 1x9}
      - {series: 'up{cluster="bad",job="muster"}', values: 0x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterUp",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_logins_failed_total{cluster="good"}', values: 0+3x60}
      - {series: 'muster_logins_failed_total{cluster="bad"}', values: 0+5x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterLogins",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_feature_level{cluster="good"}', values: 8x60}
      - {series: 'muster_feature_level{cluster="bad"}', values: 8x60}
      - {series: 'up{cluster="good",job="muster",kind="world",node="world-1"}', values: 1x60}
      - {series: 'muster_world_slots{cluster="good",node="world-1"}', values: 4096x60}
      - {series: 'up{cluster="good",job="muster",kind="world",node="world-2"}', values: 1x60}
      - {series: 'muster_world_slots{cluster="good",node="world-2"}', values: 0x60}
      - {series: 'muster_draining{cluster="good",node="world-2"}', values: 1x60}
      - {series: 'up{cluster="bad",job="muster",kind="world",node="world-1"}', values: 1x60}
      - {series: 'muster_world_slots{cluster="bad",node="world-1"}', values: 4096x60}
      - {series: 'up{cluster="bad",job="muster",kind="world",node="world-2"}', values: 0x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterWorldNodeDown",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_feature_level{cluster="good"}', values: 8x60}
      - {series: 'muster_feature_level{cluster="bad"}', values: 8x60}
      - {series: 'muster_feature_level{cluster="without-world-nodes"}', values: 8x60}
      - {series: 'up{cluster="good",job="muster",kind="world",node="world-1"}', values: 1x60}
      - {series: 'muster_world_slots{cluster="good",node="world-1"}', values: 4096x60}
      - {series: 'up{cluster="good",job="muster",kind="world",node="world-2"}', values: 0x60}
      - {series: 'up{cluster="bad",job="muster",kind="world",node="world-1"}', values: 0x60}
      - {series: 'up{cluster="bad",job="muster",kind="world",node="world-2"}', values: 0x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterNoWorldNode",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_world_store_away{cluster="good"}', values: 0x60}
      - {series: 'muster_world_store_away{cluster="bad"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterStoreAway",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_events_behind_seconds{cluster="good",sink="file"}', values: 290x60}
      - {series: 'muster_events_behind_seconds{cluster="bad",sink="file"}', values: 310x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterSinkBehind",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_world_grants_owed{cluster="good"}', values: 0x60}
      - {series: 'muster_world_grants_owed{cluster="bad"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterGrantsOwed",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_world_work_failed{cluster="good"}', values: 0x60}
      - {series: 'muster_world_work_failed{cluster="bad"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterWorkFailed",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_master_refusals_total{cluster="good",code="SCORES_FULL"}', values: 3x60}
      - {series: 'muster_master_refusals_total{cluster="bad",code="SCORES_FULL"}', values: _x40 1x20}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterScoresRefused",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_world_accounts_away{cluster="good"}', values: 0x60}
      - {series: 'muster_world_accounts_away{cluster="bad"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterAccountsAway",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_game_spool_oldest_seconds{cluster="good"}', values: 50x60}
      - {series: 'muster_game_spool_oldest_seconds{cluster="bad"}', values: 70x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterSpoolBehind",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_game_spool_bytes{cluster="good"}', values: 35x60}
      - {series: 'muster_game_spool_bytes{cluster="bad"}', values: 45x60}
      - {series: 'muster_game_spool_limit_bytes{cluster="good"}', values: 100x60}
      - {series: 'muster_game_spool_limit_bytes{cluster="bad"}', values: 100x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterSpoolFull",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_game_saved_disk_failing{cluster="good"}', values: 0x60}
      - {series: 'muster_game_saved_disk_failing{cluster="bad"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterGamesUnsaved",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_game_spool_parked_owners{cluster="good"}', values: 0x60}
      - {series: 'muster_game_spool_parked_owners{cluster="bad"}', values: 2x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterOwnersParked",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_master_crashes_total{cluster="good"}', values: 3x60}
      - {series: 'muster_master_crashes_total{cluster="bad"}', values: 3x40 4x20}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterGameCrashed",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  # The newest backup is damaged or missing. A second admin process without backups changes nothing.
  - interval: 1m
    input_series:
      - {series: 'muster_backup_last_success_timestamp_seconds{cluster="good"}', values: 0+60x200}
      - {series: 'muster_backup_verified_timestamp_seconds{cluster="good"}', values: 0+60x200}
      - {series: 'muster_backup_last_success_timestamp_seconds{cluster="good",node="other"}', values: 0x200}
      - {series: 'muster_backup_verified_timestamp_seconds{cluster="good",node="other"}', values: 0x200}
      - {series: 'muster_backup_last_success_timestamp_seconds{cluster="bad"}', values: 0x200}
      - {series: 'muster_backup_verified_timestamp_seconds{cluster="bad"}', values: 0x200}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterBackupOld",alertstate="firing",severity="page"})
        eval_time: 150m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  # The series of backups vanish. A restart of the admin process is too short for the alert.
  - interval: 1m
    input_series:
      - {series: 'up{cluster="good",job="muster"}', values: 1x200}
      - {series: 'up{cluster="bad",job="muster"}', values: 1x200}
      - {series: 'muster_backup_last_success_timestamp_seconds{cluster="good"}', values: 0x38 stale _x7 0x15}
      - {series: 'muster_backup_verified_timestamp_seconds{cluster="good"}', values: 0x38 stale _x7 0x15}
      - {series: 'muster_backup_last_success_timestamp_seconds{cluster="bad"}', values: 0x10 stale}
      - {series: 'muster_backup_verified_timestamp_seconds{cluster="bad"}', values: 0x10 stale}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterBackupOld",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  # A cluster never had series of backups.
  - interval: 1m
    input_series:
      - {series: 'up{cluster="good",job="muster"}', values: 1x200}
      - {series: 'up{cluster="bad",job="muster"}', values: 1x200}
      - {series: 'muster_backup_last_success_timestamp_seconds{cluster="good"}', values: 0x60}
      - {series: 'muster_backup_verified_timestamp_seconds{cluster="good"}', values: 0x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterBackupOld",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  # The series of backups vanish, and nothing else is scraped.
  - interval: 1m
    input_series:
      - {series: 'muster_backup_last_success_timestamp_seconds{cluster="bad"}', values: 0x10 stale}
      - {series: 'muster_backup_verified_timestamp_seconds{cluster="bad"}', values: 0x10 stale}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterBackupOld",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_capture_suspended{cluster="good"}', values: 0x60}
      - {series: 'muster_capture_suspended{cluster="bad"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterCaptureLost",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_capture_dropped_total{cluster="good"}', values: 0x10 5x50}
      - {series: 'muster_capture_dropped_total{cluster="bad"}', values: 0x40 5x20}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterCaptureLost",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_capture_failures_total{cluster="good"}', values: 0x10 5x50}
      - {series: 'muster_capture_failures_total{cluster="bad"}', values: 0x40 5x20}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterCaptureLost",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_match_results_missed_total{cluster="good"}', values: 0x60}
      - {series: 'muster_match_results_missed_total{cluster="bad"}', values: 900x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterResultsMissed",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_standbys_missing{cluster="good",code="NONE"}', values: 0x60}
      - {series: 'muster_standbys_missing{cluster="bad",code="SNAPSHOT_MISSING"}', values: 4x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterStandbysMissing",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  # A server backs up every six hours.
  - interval: 1m
    input_series:
      - {series: 'up{cluster="good",job="muster"}', values: 1x60}
      - {series: 'muster_backup_last_success_timestamp_seconds{cluster="good"}', values: -18000x60}
      - {series: 'muster_backup_verified_timestamp_seconds{cluster="good"}', values: -18000x60}
      - {series: 'up{cluster="bad",job="muster"}', values: 1x60}
      - {series: 'muster_backup_last_success_timestamp_seconds{cluster="bad"}', values: -18000x60}
      - {series: 'muster_backup_verified_timestamp_seconds{cluster="bad"}', values: -18000x60}
      - {series: 'muster_alert{cluster="good",alert="MusterBackupOld"}', values: 0x60}
      - {series: 'muster_alert{cluster="bad",alert="MusterBackupOld"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterBackupOld",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  # A new server has no backup yet, and another has a damaged one.
  - interval: 1m
    input_series:
      - {series: 'muster_alert{cluster="good",alert="MusterBackupOld"}', values: 0x60}
      - {series: 'muster_alert{cluster="bad",alert="MusterBackupOld"}', values: 0x60}
      - {series: 'muster_backup_intact{cluster="good"}', values: 0x60}
      - {series: 'muster_backup_intact{cluster="bad"}', values: 0x60}
      - {series: 'muster_backup_directories{cluster="good"}', values: 0x60}
      - {series: 'muster_backup_directories{cluster="bad"}', values: 3x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterBackupOld",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  # A server renews a certificate that lives for six days.
  - interval: 1m
    input_series:
      - {series: 'muster_certificate_expiry_timestamp_seconds{cluster="good"}', values: 400000x60}
      - {series: 'muster_certificate_expiry_timestamp_seconds{cluster="bad"}', values: 400000x60}
      - {series: 'muster_alert{cluster="good",alert="MusterCertificate"}', values: 0x60}
      - {series: 'muster_alert{cluster="bad",alert="MusterCertificate"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterCertificate",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_alert{cluster="good",alert="MusterDiskLow"}', values: 0x60}
      - {series: 'muster_alert{cluster="bad",alert="MusterDiskLow"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterDiskLow",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_ready{cluster="good",kind="game"}', values: 0x60}
      - {series: 'muster_ready{cluster="bad",kind="game"}', values: 0x60}
      - {series: 'muster_draining{cluster="good",kind="game"}', values: 0x60}
      - {series: 'muster_draining{cluster="bad",kind="game"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterNoNode",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_region_cut{cluster="good",region="us"}', values: 0x60}
      - {series: 'muster_region_cut{cluster="bad",region="us"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterRegionCut",alertstate="firing",severity="page"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_game_standbys_diverged_total{cluster="good"}', values: 0x60}
      - {series: 'muster_game_standbys_diverged_total{cluster="bad"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterStandbyDiverged",alertstate="firing",severity="ticket"})
        eval_time: 45m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}]
  - interval: 1m
    input_series:
      - {series: 'muster_feature_level_supported{cluster="good"}', values: 8x60}
      - {series: 'muster_feature_level_supported{cluster="bad"}', values: 8x60}
      - {series: 'muster_feature_level_supported{cluster="good-server"}', values: 8x60}
      - {series: 'muster_feature_level_supported{cluster="bad-server"}', values: 8x60}
      - {series: 'muster_feature_level{cluster="good"}', values: 8x60}
      - {series: 'muster_feature_level{cluster="bad"}', values: 7x60}
      - {series: 'muster_feature_level{cluster="good-server"}', values: 7x60}
      - {series: 'muster_feature_level{cluster="bad-server"}', values: 7x60}
      - {series: 'muster_alert{cluster="good-server",alert="MusterUpgradeUnfinished"}', values: 0x60}
      - {series: 'muster_alert{cluster="bad-server",alert="MusterUpgradeUnfinished"}', values: 1x60}
    promql_expr_test:
      - expr: count by (cluster) (ALERTS{alertname="MusterUpgradeUnfinished",alertstate="firing",severity="ticket"})
        eval_time: 20m
        exp_samples: [{labels: '{cluster="bad"}', value: 1}, {labels: '{cluster="bad-server"}', value: 1}]
