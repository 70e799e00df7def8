# Alert rules for the metrics of Talma. Name this file in rule_files of prometheus.yml.
# "page" needs a person now; "ticket" can wait for the working hours.
#
# Each node reports the parked, overdue and stuck work of the whole store, so these rules take the
# maximum over the nodes of a job.
#
# A queue behind withMaxRunning raises an alert only if its reminders stand still.
# An ask with the outcome "failed" may be a
# rejection with ctx.fail, as for an item that is sold out. So it counts only beside dead letters,
# which an actor causes if it cannot start, or cannot read the request.
groups:
  - name: talma
    rules:
      - alert: StoreIsDown
        expr: talma_problems{kind="store_down"} > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.system }} cannot use its store, so durable actors send no replies"
      - alert: NodeHasNoQuorum
        expr: talma_problems{kind="no_quorum"} > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.system }} cannot run or reach named actors"
      - alert: NodeIsUnreachable
        expr: talma_problems{kind="unreachable_node"} > 0
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.system }} does not reach another node"
      - alert: CommitsAreLost
        expr: talma_problems{kind="lost_commits"} > 0
        labels: {severity: page}
        annotations:
          summary: "The database of {{ $labels.system }} has lost confirmed work"
      - alert: StoreIsSlow
        expr: avg_over_time(talma_problems{kind="store_slow"}[5m]) > 0.5
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: "The store of {{ $labels.system }} takes more than a second for its calls"
      - alert: WorkIsParked
        expr: max by (job, type) (talma_work_parked_now) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Parked work for {{ $labels.type }} waits for a retry: {{ $value }}"
      - alert: RemindersAreOverdue
        expr: |
          max by (job, type) (talma_reminders_overdue) > 0
            unless on (job, type) (talma_bound_setting > 0
              unless on (job) talma_problems{kind="overdue_reminders"} > 0)
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Reminders of {{ $labels.type }} are late: {{ $value }}"
      - alert: WorkflowIsStuck
        expr: max by (job, type) (talma_workflows_stuck) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Workflows of {{ $labels.type }} wait for help or mended code: {{ $value }}"
      - alert: WorkflowFailedAfterPivot
        # The second part finds a failure before the first scrape of a new process.
        expr: |
          sum by (job, type) (
            increase(talma_workflows_failed_after_pivot_total[1h]) > 0
            or (talma_workflows_failed_after_pivot_total > 0
              unless last_over_time(talma_workflows_failed_after_pivot_total[1d] offset 1h)))
        labels: {severity: ticket}
        annotations:
          summary: "A workflow of {{ $labels.type }} has failed after its pivot, and its earlier steps were not undone"
      - alert: ProjectionLags
        expr: max by (job, projection) (talma_projection_lag_seconds) > 60
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The projection {{ $labels.projection }} is {{ $value }} s behind"
      - alert: ProjectionIsIncomplete
        expr: talma_problems{kind="incomplete_projection"} > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "A projection on {{ $labels.system }} lacks events that the retention has deleted"
      - alert: RetentionIsBlocked
        expr: talma_problems{kind="blocked_retention"} > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "A projection keeps {{ $labels.system }} from deleting old events"
      - alert: SnapshotIsOld
        expr: talma_problems{kind="old_snapshot"} > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "An old snapshot keeps the database of {{ $labels.system }} from removing dead rows"
      - alert: WorkIsBehind
        expr: talma_problems{kind="overload"} > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "More work comes than {{ $labels.system }} can do"
      - alert: CommitIsRejected
        expr: talma_problems{kind="rejected_commit"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "The store of {{ $labels.system }} has rejected a change for good"
      - alert: MemoryIsLow
        expr: talma_problems{kind="low_memory"} > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The heap of {{ $labels.system }} is nearly full"
      - alert: SecondInstanceRuns
        expr: talma_problems{kind="second_instance"} > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Two instances of {{ $labels.system }} run without a cluster"
      - alert: AsksFail
        expr: |
          sum by (job, type) (rate(talma_asks_seconds_count{outcome!~"answered|cancelled|failed"}[5m]))
            / sum by (job, type) (rate(talma_asks_seconds_count[5m])) > 0.01
          or (
            sum by (job, type) (rate(talma_asks_seconds_count{outcome!~"answered|cancelled"}[5m]))
              / sum by (job, type) (rate(talma_asks_seconds_count[5m])) > 0.01
            and on (job) rate(talma_dead_letters_total{reason=~"crashed|not_understood"}[5m]) > 0)
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "More than 1 % of the asks to {{ $labels.type }} fail"
      - alert: MessagesPileUp
        expr: |
          min_over_time(talma_messages_waiting[5m]) > 1000
            unless on (job, type) (talma_bound_setting > 0 and talma_bound_waiting > 0)
        labels: {severity: ticket}
        annotations:
          summary: "The actors of {{ $labels.type }} on {{ $labels.system }} do not keep up"
      - alert: ActorsCrashAgainAndAgain
        expr: sum by (job, type) (increase(talma_actors_crashes_by_type_total[10m])) > 10
        labels: {severity: ticket}
        annotations:
          summary: "The actors of {{ $labels.type }} have crashed more than 10 times in 10 minutes"
