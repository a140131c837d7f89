# Prometheus alerts on quorum, latency, clients and certificates. Load space-alerts.yml too, for the tree, the heap and the disks.
# The thresholds are starting points for an ensemble in one data center with SSDs.
# Targets form one ensemble if their labels job, namespace and paddock_ensemble are equal. Only job is required.
# The runbook paths are relative to the installation directory. See also docs/operations/monitoring.md.
groups:
  - name: paddock
    rules:
      # The metric names have no prefix, so other programs may use them too. This rule selects Paddock's targets: those with the
      # label paddock_ensemble, and those that have exported a metric that only Paddock has. It remembers them while they are down.
      - record: paddock:up
        expr: >-
          up and on (job, namespace, instance) (up{paddock_ensemble!=""} or tree_limit_bytes or last_over_time(paddock:up[1h]))

      # A server has leader_uptime only while it leads, and lag only while it follows. A standalone server has no quorum_size.
      # The range keeps the alert firing if the targets disappear, as those of deleted pods do.
      - alert: PaddockNoQuorum
        expr: >-
          group by (job, namespace, paddock_ensemble) (last_over_time(paddock:up[1h]))
          unless on (job, namespace, paddock_ensemble) (leader_uptime or lag or (znode_count unless quorum_size))
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: The ensemble {{ or $labels.paddock_ensemble $labels.job }}{{ with $labels.namespace }} in {{ . }}{{ end }} has no quorum, or none of its servers can be scraped.
          runbook: docs/runbooks/no-quorum.md

      - alert: PaddockSecondEnsemble
        expr: >-
          second_ensemble_servers > 0
          and on (job, namespace, instance) paddock:up
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The server {{ $labels.instance }} hears of a second ensemble that serves other data since a recovery (split brain).
          runbook: docs/runbooks/no-quorum.md

      # A rolling restart keeps some voter missing nearly all the time. So the alert is silent while the leader has lately seen each
      # follower: it has a learner_lag for each one that is in sync.
      - alert: PaddockVoterMissing
        expr: >-
          quorum_size - 1 - synced_followers > 0
          and on (job, namespace, instance) paddock:up
          unless on (job, namespace, instance)
          (count by (job, namespace, instance) (last_over_time(learner_lag[2m])) >= on (job, namespace, instance) (quorum_size - 1))
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The leader {{ $labels.instance }} is missing {{ $value }} of its voters.
          runbook: docs/runbooks/server-down.md

      - alert: PaddockServerDown
        expr: paddock:up == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Prometheus cannot scrape {{ $labels.instance }}.
          runbook: docs/runbooks/server-down.md

      # A drain is intended, and so is a leader that serves no clients (leaderServes=no).
      - alert: PaddockServerNotReady
        expr: >-
          (server_ready == 0 unless (server_drained == 1 or leader_uptime))
          and on (job, namespace, instance) paddock:up
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The server {{ $labels.instance }} runs, but does not serve clients.
          runbook: docs/runbooks/server-down.md

      # looking_count would also count each start and each leadership transfer.
      - alert: PaddockRepeatedElections
        expr: >-
          increase(unplanned_elections[15m]) >= 5
          and on (job, namespace, instance) paddock:up
        labels:
          severity: critical
        annotations:
          summary: The server {{ $labels.instance }} has entered {{ $value | printf "%.0f" }} unplanned elections in 15 minutes.
          runbook: docs/runbooks/repeated-elections.md

      # Under a Paddock leader, a server exits at a digest mismatch and repairs its data when it starts again. The uptime is in ms.
      - alert: PaddockCorruptData
        expr: corrupt_data_at_start == 1 and uptime < 3600000
        labels:
          severity: critical
        annotations:
          summary: The server {{ $labels.instance }} had corrupt data when it started.
          runbook: docs/runbooks/corrupt-data.md

      # Under a ZooKeeper leader, a server only counts a mismatch, and keeps running.
      - alert: PaddockDigestMismatch
        expr: >-
          increase(digest_mismatches_count[1h]) > 0
          and on (job, namespace, instance) paddock:up
        labels:
          severity: critical
        annotations:
          summary: The data of {{ $labels.instance }} differs from the leader's.
          runbook: docs/runbooks/corrupt-data.md

      # Times are in ms. The rules use means, because the quantiles cover the whole time since the start.
      - alert: PaddockSlowWrites
        expr: >-
          rate(updatelatency_sum[5m]) / rate(updatelatency_count[5m]) > 100
          and on (job, namespace, instance) paddock:up
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Writes on {{ $labels.instance }} take {{ $value | printf "%.0f" }} ms on average.
          runbook: docs/runbooks/slow-writes.md

      - alert: PaddockSlowReads
        expr: >-
          rate(readlatency_sum[5m]) / rate(readlatency_count[5m]) > 50
          and on (job, namespace, instance) paddock:up
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Reads on {{ $labels.instance }} take {{ $value | printf "%.0f" }} ms on average.
          runbook: docs/runbooks/overload.md

      - alert: PaddockSlowFsync
        expr: >-
          rate(fsynctime_sum[5m]) / rate(fsynctime_count[5m]) > 20
          and on (job, namespace, instance) paddock:up
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: An fsync on {{ $labels.instance }} takes {{ $value | printf "%.0f" }} ms on average.
          runbook: docs/runbooks/slow-writes.md

      # Held writes do not complete, so PaddockSlowWrites does not see them.
      - alert: PaddockAuditLogBlocked
        expr: >-
          audit_log_delay_ms > 10000
          and on (job, namespace, instance) paddock:up
        labels:
          severity: critical
        annotations:
          summary: A log appender of {{ $labels.instance }} is blocked, so the writes of its clients wait.
          runbook: docs/runbooks/slow-writes.md

      # The leader reports what each follower has not acknowledged, and each other server what it has not applied.
      - alert: PaddockServerLagging
        expr: >-
          (learner_lag > 10000 or lag > 10000)
          and on (job, namespace, instance) paddock:up
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The {{ with $labels.key }}follower {{ . }} of{{ else }}server{{ end }} {{ $labels.instance }} lags by {{ $value }} transactions.
          runbook: docs/runbooks/slow-writes.md

      # When each observer last had every write. The rule remembers the time while the observer cannot be scraped, as behind a cut link.
      - record: paddock:observer_time
        expr: >-
          time() - observer_lag_ms / 1000
          or (paddock:observer_time + 0 and on (job, namespace, instance) paddock:up == 0)

      - alert: PaddockObserverBehind
        expr: time() - paddock:observer_time > 10
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: The observer {{ $labels.instance }} may lack the writes of the last {{ $value | humanizeDuration }}.
          runbook: docs/runbooks/server-down.md#an-observer-is-behind

      # 500 is half of the default globalOutstandingLimit.
      - alert: PaddockBackpressure
        expr: >-
          (outstanding_requests > 500 or leader_held_requests > 0)
          and on (job, namespace, instance) paddock:up
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Requests queue up on {{ $labels.instance }}.
          runbook: docs/runbooks/overload.md

      # log_busy_share is left out: it can be near 1 under any steady write load.
      - alert: PaddockThreadBusy
        expr: replica_busy_share > 0.8 or client_io_busy_share > 0.8
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: A request thread of {{ $labels.instance }} is busy {{ $value | humanizePercentage }} of the time.
          runbook: docs/runbooks/overload.md

      # More than 10 sessions, and more than a tenth of all sessions.
      - alert: PaddockSessionsExpiring
        expr: >-
          increase(stale_sessions_expired[10m]) > clamp_min(global_sessions / 10, 10)
          and on (job, namespace, instance) paddock:up
        labels:
          severity: warning
        annotations:
          summary: The server {{ $labels.instance }} has expired {{ $value | printf "%.0f" }} sessions in 10 minutes.
          runbook: docs/runbooks/client-problems.md#sessions-expire

      - alert: PaddockConnectionsRejected
        expr: >-
          increase(connection_rejected[5m]) > 0
          and on (job, namespace, instance) paddock:up
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The server {{ $labels.instance }} keeps rejecting connections at a limit.
          runbook: docs/runbooks/client-problems.md#connections-are-rejected

      - alert: PaddockFileDescriptorsNearLimit
        expr: >-
          open_file_descriptor_count / max_file_descriptor_count > 0.8
          and on (job, namespace, instance) paddock:up
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The server {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors.
          runbook: docs/runbooks/client-problems.md#connections-are-rejected

      - alert: PaddockWatchesRefused
        expr: increase(client_state_watches_refused[5m]) > 0
        labels:
          severity: warning
        annotations:
          summary: The server {{ $labels.instance }} refuses watches at a limit.
          runbook: docs/runbooks/heap-full.md#watches-or-connections-are-refused

      - alert: PaddockAuthenticationFailures
        expr: >-
          rate(auth_failed_count[5m]) + rate(unsuccessful_handshake[5m]) > 1
          and on (job, namespace, instance) paddock:up
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Authentication or TLS handshakes fail {{ $value | printf "%.1f" }} times per second on {{ $labels.instance }}.
          runbook: docs/runbooks/client-problems.md#authentication-fails

      - alert: PaddockAccessPolicyReloadFailed
        expr: access_policy_reload_failed == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The access policy file of {{ $labels.instance }} cannot be loaded. The server keeps the previous policy, and would not restart.
          runbook: docs/runbooks/client-problems.md#the-access-policy-cannot-be-loaded

      - alert: PaddockCertificateExpiresSoon
        expr: tls_certificate_days < 30 and tls_certificate_days >= 7
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A certificate of {{ $labels.instance }} expires in {{ $value }} days.
          runbook: docs/runbooks/certificate-expiry.md

      - alert: PaddockCertificateExpiring
        expr: tls_certificate_days < 7
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: A certificate of {{ $labels.instance }} expires within a week, has expired, or cannot be loaded.
          runbook: docs/runbooks/certificate-expiry.md

      # The time of each ensemble's newest backup. The first four backups of a server do not count, because they may be manual ones.
      # The rule remembers the time while a server is down or loading, because that server may be the one that takes the backups.
      - record: paddock:backup_time
        expr: >-
          max by (job, namespace, paddock_ensemble) (
          (time() - backup_age_seconds and backup_count >= 5 and on (job, namespace, instance) paddock:up)
          or (last_over_time(paddock:backup_time[1h])
          and on (job, namespace, paddock_ensemble) (paddock:up unless on (job, namespace, instance) znode_count)))

      # 25 hours suit daily backups. Lower the threshold to a few times your interval.
      - alert: PaddockBackupTooOld
        expr: time() - paddock:backup_time > 25 * 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The newest backup of the ensemble {{ or $labels.paddock_ensemble $labels.job }}{{ with $labels.namespace }} in {{ . }}{{ end }} is {{ $value | humanizeDuration }} old.
          runbook: docs/runbooks/backup-too-old.md
