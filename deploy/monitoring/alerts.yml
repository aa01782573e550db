# Alert rules for Prometheus. They need the labels that prometheus.yml gives to the targets.
groups:
  - name: muster
    rules:
      - alert: MusterNoLeader
        expr: >-
          count by (cluster) (up{job="muster",kind="master"} or muster_ready{kind="master"})
          unless max by (cluster) (muster_master_is_leader * muster_ready) == 1
        for: 15s
        labels: {severity: page}
        annotations:
          summary: No master leads, so logins and joins wait
          runbook: docs/operating/monitoring.md#musternoleader
      - alert: MusterNoNode
        expr: >-
          count by (cluster, kind) (up{job="muster",kind=~"session|game"} or muster_ready{kind=~"session|game"})
          unless count by (cluster, kind) (muster_draining == 0)
        for: 1m
        labels: {severity: page}
        annotations:
          summary: No session node or no game node is in service, so new players cannot play
          runbook: docs/operating/monitoring.md#musternonode
      - alert: MusterRegionCut
        expr: max by (cluster, region) (muster_region_cut) == 1
        for: 15s
        labels: {severity: page}
        annotations:
          summary: The masters receive nothing from a region, so nobody can log in there
          runbook: docs/operating/monitoring.md#musterregioncut
      - alert: MusterNotReleased
        expr: muster_master_witness_delay_seconds > 10 and muster_master_is_leader == 1
        labels: {severity: page}
        annotations:
          summary: The leader has no witness, so it sends nothing
          runbook: docs/operating/monitoring.md#musternotreleased
      - alert: MusterReplicasDisagree
        expr: increase(muster_master_disagreements_total[5m]) > 0
        labels: {severity: page}
        annotations:
          summary: Two replicas have different states
          runbook: docs/operating/monitoring.md#musterreplicasdisagree
      - alert: MusterMemberDown
        expr: >-
          sum by (cluster) (muster_ready{kind="master"})
          <= floor(max by (cluster) (muster_master_members > 1) / 2) + 1
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: The cluster cannot lose another master
          runbook: docs/operating/monitoring.md#mustermemberdown
      - alert: MusterMemberDown
        expr: >-
          sum by (cluster) (muster_ready{kind="master"})
          <= floor(max by (cluster) (muster_master_members > 1) / 2) + 1
        for: 30m
        labels: {severity: page}
        annotations:
          summary: The cluster cannot lose another master
          runbook: docs/operating/monitoring.md#mustermemberdown
      - alert: MusterReplicaBehind
        expr: >-
          max by (cluster) (muster_master_log_commit_bytes offset 30s)
          - on (cluster) group_right () muster_master_log_applied_bytes > 8 * 2^20
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: A master is more than 8 MiB behind the log
          runbook: docs/operating/monitoring.md#musterreplicabehind
      - alert: MusterElections
        expr: quantile by (cluster) (0.5, increase(muster_master_elections_total{cause="other"}[15m])) >= 3
        labels: {severity: ticket}
        annotations:
          summary: The leader changes often without a request
          runbook: docs/operating/monitoring.md#musterelections
      - alert: MusterDiskSlow
        expr: >-
          histogram_quantile(0.99, sum by (cluster, instance, node, le)
          (rate(muster_disk_sync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: Syncs of the log take more than 100 ms
          runbook: docs/operating/monitoring.md#musterdiskslow
      - alert: MusterDiskSlow
        expr: >-
          histogram_quantile(0.99, sum by (cluster, instance, node, le)
          (rate(muster_disk_sync_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: page}
        annotations:
          summary: Syncs of the log take more than 500 ms
          runbook: docs/operating/monitoring.md#musterdiskslow
      - alert: MusterDiskFills
        expr: predict_linear(muster_disk_free_bytes{dir="data"}[4h], 4 * 3600) < ignoring (dir) muster_disk_low_bytes
        for: 30m
        labels: {severity: page}
        annotations:
          summary: The disk of a master will be full within four hours
          runbook: docs/operating/monitoring.md#musterdiskfills
      - alert: MusterDiskLow
        expr: muster_alert{alert="MusterDiskLow"} == 1
        labels: {severity: page}
        annotations:
          summary: The disk of a node is almost full
          runbook: docs/operating/monitoring.md#musterdisklow
      - alert: MusterDiskRunsOut
        expr: muster_alert{alert="MusterDiskRunsOut"} == 1
        labels: {severity: ticket}
        annotations:
          summary: The disk of a server lasts less than 14 days
          runbook: docs/operating/monitoring.md#musterdiskrunsout
      - alert: MusterShmFills
        expr: >-
          (aeron_mapped_bytes / ignoring (dir) muster_disk_size_bytes{dir="driver"} > 0.8
          or muster_disk_free_bytes{dir="driver"} / ignoring (dir) muster_disk_size_bytes{dir="driver"} < 0.2)
          unless on (cluster, instance)
          (muster_disk_size_bytes{dir="driver"} == ignoring (dir) muster_disk_size_bytes{dir="data"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: The buffers of the media driver have little space left
          runbook: docs/operating/monitoring.md#mustershmfills
      - alert: MusterSnapshotOld
        expr: >-
          time() - (muster_master_snapshot_last_success_timestamp_seconds > 0 or process_start_time_seconds)
          > 3 * (muster_master_snapshot_interval_seconds > 0)
        labels: {severity: ticket}
        annotations:
          summary: A master has missed three snapshots
          runbook: docs/operating/monitoring.md#mustersnapshotold
      - alert: MusterBackupOld
        # Each cluster must show a recent backup, so the alert also fires if the series are gone.
        # A server with a schedule compares the age with its own interval, so only damage is left to check here.
        expr: >-
          count by (cluster) (muster_alert{alert="MusterBackupOld"} == 1)
          or count by (cluster) (muster_backup_intact == 0 and muster_backup_directories > 0
          and on (cluster) muster_alert{alert="MusterBackupOld"})
          or count by (cluster) (up{job="muster"} or muster_backup_verified_timestamp_seconds)
          unless count by (cluster) (muster_alert{alert="MusterBackupOld"})
          unless (time() - max by (cluster) (muster_backup_last_success_timestamp_seconds) <= 2 * 3600
          and time() - max by (cluster) (muster_backup_verified_timestamp_seconds) <= 26 * 3600)
          or on () (absent(muster_backup_verified_timestamp_seconds)
          unless on () muster_alert{alert="MusterBackupOld"})
        for: 15m
        labels: {severity: page}
        annotations:
          summary: The newest backup is old, damaged or missing
          runbook: docs/operating/monitoring.md#musterbackupold
      - alert: MusterBackupFailed
        expr: muster_alert{alert="MusterBackupFailed"} == 1
        labels: {severity: ticket}
        annotations:
          summary: The last backup of a server has failed
          runbook: docs/operating/monitoring.md#musterbackupfailed
      - alert: MusterBackupsDropped
        expr: muster_alert{alert="MusterBackupsDropped"} == 1
        labels: {severity: ticket}
        annotations:
          summary: A server has deleted older backups for lack of space
          runbook: docs/operating/monitoring.md#musterbackupsdropped
      - alert: MusterBackupsLocal
        expr: muster_alert{alert="MusterBackupsLocal"} == 1
        labels: {severity: ticket}
        annotations:
          summary: The backups of a server are only on the disk of its data
          runbook: docs/operating/monitoring.md#musterbackupslocal
      - alert: MusterUploadFailed
        expr: muster_alert{alert="MusterUploadFailed"} == 1
        labels: {severity: ticket}
        annotations:
          summary: A backup of a server has not reached its remote store
          runbook: docs/operating/monitoring.md#musteruploadfailed
      - alert: MusterUploadPlain
        expr: muster_alert{alert="MusterUploadPlain"} == 1
        labels: {severity: ticket}
        annotations:
          summary: A server uploads its backups without encryption
          runbook: docs/operating/monitoring.md#musteruploadplain
      - alert: MusterControlSlow
        expr: >-
          histogram_quantile(0.99, sum by (cluster, le) (rate(muster_control_seconds_bucket[5m]))) > 0.1
          or sum by (cluster) (rate(muster_session_refusals_total{code="MASTER_UNAVAILABLE"}[5m]))
          > 0.01 * sum by (cluster) (rate(muster_link_commands_sent_total[5m]))
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: Commands take more than 100 ms, or are refused
          runbook: docs/operating/monitoring.md#mustercontrolslow
      - alert: MusterTicksLate
        expr: >-
          histogram_quantile(0.99, sum by (cluster, instance, node, le)
          (rate(muster_game_tick_lateness_seconds_bucket[5m])))
          > 0.03
          or sum by (cluster, instance, node)
          (rate(muster_game_ticks_skipped_total[5m]) / rate(muster_game_ticks_total[5m]))
          > 0.001
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: A game node runs ticks late, or skips them
          runbook: docs/operating/monitoring.md#mustertickslate
      - alert: MusterGameCrashed
        expr: >-
          max by (cluster) (muster_master_crashes_total) > max by (cluster) (muster_master_crashes_total offset 15m)
          or sum by (cluster) (increase(muster_game_games_failed_total[15m])) > 0
        labels: {severity: ticket}
        annotations:
          summary: A game has crashed in the last 15 minutes
          runbook: docs/operating/monitoring.md#mustergamecrashed
      - alert: MusterCaptureLost
        expr: >-
          muster_capture_suspended == 1
          or increase(muster_capture_dropped_total[15m]) > 0
          or increase(muster_capture_failures_total[15m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: A node does not capture, or has lost captured messages in the last 15 minutes
          runbook: docs/operating/monitoring.md#mustercapturelost
      - alert: MusterResultsMissed
        # A node misses results at its start, before the first scrape, so increase() would not show them.
        expr: muster_match_results_missed_total > 0
        labels: {severity: ticket}
        annotations:
          summary: A match node has missed results, so its ratings differ from those of the others
          runbook: docs/operating/monitoring.md#musterresultsmissed
      - alert: MusterFull
        # A server has its master on the same page. Its idle connections of the page give way, so only its users count.
        expr: >-
          muster_session_users / muster_session_connections_limit > 0.85
          or muster_session_connections / muster_session_connections_limit > 0.85
          unless on (cluster, instance) muster_master_is_leader
          or muster_session_users / muster_session_newcomers_limit > 0.95
        for: 5m
        labels: {severity: ticket, limit: connections}
        annotations:
          summary: More than 85 % of the limit of connections is in use
          runbook: docs/operating/monitoring.md#musterfull
      - alert: MusterFull
        expr: muster_game_instances / muster_game_instances_limit > 0.85
        for: 5m
        labels: {severity: ticket, limit: instances}
        annotations:
          summary: More than 85 % of the limit of instances is in use
          runbook: docs/operating/monitoring.md#musterfull
      - alert: MusterFull
        expr: muster_match_tickets / muster_match_tickets_limit > 0.85
        for: 5m
        labels: {severity: ticket, limit: tickets}
        annotations:
          summary: More than 85 % of the limit of tickets is in use
          runbook: docs/operating/monitoring.md#musterfull
      - alert: MusterFull
        # Histories and tables of one record are full by design. The feed refuses requests when it is half full.
        expr: >-
          muster_master_records{table!~"call-keys|crashes|creations|entries|event-stream|expected|feed-reader|fits|game-counts|hooks|operations|regions|results|score-keys|settings|store|traces"}
          / muster_master_records_limit >= 0.8
          or muster_master_records{table="feed"} / muster_master_records_limit >= 0.4
        for: 5m
        labels: {severity: ticket, limit: records}
        annotations:
          summary: A table of the masters is near its limit
          runbook: docs/operating/monitoring.md#musterfull
      - alert: MusterFull
        expr: muster_master_outbox_max_bytes / muster_master_outbox_limit_bytes > 0.85
        for: 5m
        labels: {severity: ticket, limit: events}
        annotations:
          summary: More than 85 % of the limit of events is in use
          runbook: docs/operating/monitoring.md#musterfull
      - alert: MusterFull
        expr: process_open_fds{job="muster"} / process_max_fds > 0.85
        for: 5m
        labels: {severity: ticket, limit: files}
        annotations:
          summary: More than 85 % of the limit of files is in use
          runbook: docs/operating/monitoring.md#musterfull
      - alert: MusterWorldNodeDown
        expr: >-
          ((up{job="muster",kind="world"} or muster_ready{kind="world"})
          unless on (cluster, node) (muster_world_slots > 0 or muster_draining == 1))
          and on (cluster) muster_feature_level
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: A world node serves no slots, and is not draining
          runbook: docs/operating/monitoring.md#musterworldnodedown
      - alert: MusterNoWorldNode
        expr: >-
          (count by (cluster) (up{job="muster",kind="world"} or muster_ready{kind="world"})
          unless sum by (cluster) (muster_world_slots) > 0)
          and on (cluster) muster_feature_level
          unless on (cluster) ALERTS{alertname="MusterNoLeader"}
        for: 30s
        labels: {severity: page}
        annotations:
          summary: No world node is in service, so saves wait and accounts cannot log in
          runbook: docs/operating/monitoring.md#musternoworldnode
      - alert: MusterStoreAway
        expr: max by (cluster) (muster_world_store_away) > 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: A database of the store does not reply, so saves wait and loads fail
          runbook: docs/operating/monitoring.md#musterstoreaway
      - alert: MusterSinkBehind
        expr: max by (cluster, sink) (muster_events_behind_seconds) > 300
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: Events have waited for a sink for more than five minutes
          runbook: docs/operating/monitoring.md#mustersinkbehind
      - alert: MusterGrantsOwed
        expr: max by (cluster) (muster_world_grants_owed) > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: Accounts cannot take rewards or guild assets that they are owed
          runbook: docs/operating/monitoring.md#mustergrantsowed
      - alert: MusterWorkFailed
        expr: max by (cluster) (muster_world_work_failed) > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: Timers, hooks or sends of services wait for a release or an operator
          runbook: docs/operating/monitoring.md#musterworkfailed
      - alert: MusterScoresRefused
        expr: >-
          max by (cluster, code) (
            muster_master_refusals_total{
              code=~"SCORES_FULL|SCORE_OUT_OF_RANGE|LEADERBOARDS_FULL|LEADERBOARD_UNKNOWN|LEADERBOARD_CONFLICT"} > 0
            unless muster_master_refusals_total <= muster_master_refusals_total offset 15m)
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: The master refuses scores or leaderboards
          runbook: docs/operating/monitoring.md#musterscoresrefused
      - alert: MusterAccountsAway
        expr: max by (cluster) (muster_world_accounts_away) > 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: The database of accounts does not reply, so new logins fail
          runbook: docs/operating/monitoring.md#musteraccountsaway
      - alert: MusterSpoolBehind
        expr: muster_game_spool_oldest_seconds > 60
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: A write has waited in the spool of a game node for more than a minute
          runbook: docs/operating/monitoring.md#musterspoolbehind
      - alert: MusterSpoolFull
        expr: muster_game_spool_bytes / muster_game_spool_limit_bytes > 0.4
        labels: {severity: page}
        annotations:
          summary: The spool of a game node is 40 % full, and from 50 % the node refuses new games that save
          runbook: docs/operating/monitoring.md#musterspoolfull
      - alert: MusterOwnersParked
        expr: muster_game_spool_parked_owners > 0
        labels: {severity: ticket}
        annotations:
          summary: The store has refused a write for good, and later writes of that player wait
          runbook: docs/operating/monitoring.md#musterownersparked
      - alert: MusterGamesUnsaved
        expr: muster_game_saved_disk_failing > 0
        labels: {severity: page}
        annotations:
          summary: A game node cannot write its saved games, so its durable games stand still
          runbook: docs/operating/monitoring.md#mustergamesunsaved
      - alert: MusterStandbysMissing
        expr: muster_standbys_missing > 0
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: Instances stay without their standbys, although another game node is up
          runbook: docs/operating/monitoring.md#musterstandbysmissing
      - alert: MusterStandbyDiverged
        expr: muster_game_standbys_diverged_total > 0
        labels: {severity: ticket}
        annotations:
          summary: A standby has differed from its primary, so a game is not deterministic
          runbook: docs/operating/monitoring.md#musterstandbydiverged
      - alert: MusterDrainStuck
        expr: >-
          muster_draining == 1 and (muster_game_instances > 0 or muster_session_users > 0)
          unless on (cluster) muster_master_operations_running{operation=~"drain|replace|stop|restart|roll"} > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: A drain has ended, and the node is not empty
          runbook: docs/operating/monitoring.md#musterdrainstuck
      - alert: MusterMixed
        expr: count by (cluster) (count by (cluster, version) (muster_build_info)) > 1
        for: 24h
        labels: {severity: ticket}
        annotations:
          summary: The nodes have had different builds for a day
          runbook: docs/operating/monitoring.md#mustermixed
      - alert: MusterUpgradeUnfinished
        # A server judges this itself, since it may be about to finalize.
        expr: >-
          max by (cluster) (muster_alert{alert="MusterUpgradeUnfinished"} == 1)
          or min by (cluster) (muster_feature_level_supported) > max by (cluster) (muster_feature_level)
          unless max by (cluster) (muster_alert{alert="MusterUpgradeUnfinished"})
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: The upgrade is not finalized; once you need no way back, run ./muster upgrade finalize
          runbook: docs/operating/monitoring.md#musterupgradeunfinished
      - alert: MusterCertificate
        # A process judges its certificate itself, since it may renew short-lived ones.
        expr: muster_alert{alert="MusterCertificate"} == 1
        labels: {severity: ticket}
        annotations:
          summary: The certificate of a session node or of the admin process expires within 14 days
          runbook: docs/operating/monitoring.md#mustercertificate
      - alert: MusterRenewalFailed
        expr: muster_alert{alert="MusterRenewalFailed"} == 1
        labels: {severity: ticket}
        annotations:
          summary: A server could not obtain or renew its certificate
          runbook: docs/operating/monitoring.md#musterrenewalfailed
      - alert: MusterProxyUnlisted
        expr: muster_alert{alert="MusterProxyUnlisted"} == 1
        labels: {severity: ticket}
        annotations:
          summary: Players behind a proxy count as one address
          runbook: docs/operating/monitoring.md#musterproxyunlisted
      - alert: MusterHostsFile
        expr: muster_alert{alert="MusterHostsFile"} == 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: The admin process cannot read its list of nodes
          runbook: docs/operating/monitoring.md#musterhostsfile
      - alert: MusterLogins
        expr: increase(muster_logins_failed_total[5m]) > 20
        labels: {severity: ticket}
        annotations:
          summary: The admin process has refused more than 20 invalid tokens in 5 minutes
          runbook: docs/operating/monitoring.md#musterlogins
      - alert: MusterUp
        expr: up{job="muster"} == 0 or muster_live == 0 or absent(up{job="muster"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: A node does not reply, or one of its threads hangs
          runbook: docs/operating/monitoring.md#musterup
      - alert: Watchdog
        expr: vector(1)
        labels: {severity: none}
        annotations:
          summary: This alert always fires, to show that alerts arrive
          runbook: docs/operating/monitoring.md#watchdog
