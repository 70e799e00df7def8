# For promtool. Each alert stays silent on a good day, fires on a bad one, and ends afterwards.
rule_files: [../../main/resources/talma-alerts.yml]
evaluation_interval: 1m
tests:
  - name: "StoreIsDown: a blip of one sample, then an outage"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="store_down",system="a"}'
        values: '0 1 0x2 1x5 0x20'
    alert_rule_test:
      - {alertname: StoreIsDown, eval_time: 1m}
      - alertname: StoreIsDown
        eval_time: 8m
        exp_alerts:
          - exp_labels: {kind: store_down, system: a, severity: page}
            exp_annotations:
              summary: "a cannot use its store, so durable actors send no replies"
              runbook: docs/reference/problems.md#store_down
      - {alertname: StoreIsDown, eval_time: 28m}
  - name: "NodeHasNoQuorum: a blip of one sample, then an outage"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="no_quorum",system="a"}'
        values: '0 1 0x2 1x5 0x20'
    alert_rule_test:
      - {alertname: NodeHasNoQuorum, eval_time: 1m}
      - alertname: NodeHasNoQuorum
        eval_time: 8m
        exp_alerts:
          - exp_labels: {kind: no_quorum, system: a, severity: page}
            exp_annotations:
              summary: "a cannot run or reach named actors"
              runbook: docs/reference/problems.md#no_quorum
      - {alertname: NodeHasNoQuorum, eval_time: 28m}
  - name: "NodeIsUnreachable: a problem of some minutes"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="unreachable_node",system="a"}'
        values: '0x3 1x5 0x20'
    alert_rule_test:
      - {alertname: NodeIsUnreachable, eval_time: 1m}
      - alertname: NodeIsUnreachable
        eval_time: 8m
        exp_alerts:
          - exp_labels: {kind: unreachable_node, system: a, severity: ticket}
            exp_annotations:
              summary: "a does not reach another node"
              runbook: docs/reference/problems.md#unreachable_node
      - {alertname: NodeIsUnreachable, eval_time: 28m}
  - name: "CommitsAreLost: a problem of some minutes"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="lost_commits",system="a"}'
        values: '0x3 1x5 0x20'
    alert_rule_test:
      - {alertname: CommitsAreLost, eval_time: 1m}
      - alertname: CommitsAreLost
        eval_time: 8m
        exp_alerts:
          - exp_labels: {kind: lost_commits, system: a, severity: page}
            exp_annotations:
              summary: "The database of a has lost confirmed work"
              runbook: docs/reference/problems.md#lost_commits
      - {alertname: CommitsAreLost, eval_time: 28m}
  - name: "StoreIsSlow: slow most of the time"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="store_slow",system="a"}'
        values: '0x4 1 1 0 1 1 1 0 1 1 0x20'
    alert_rule_test:
      - {alertname: StoreIsSlow, eval_time: 6m}
      - alertname: StoreIsSlow
        eval_time: 13m
        exp_alerts:
          - exp_labels: {kind: store_slow, system: a, severity: ticket}
            exp_annotations:
              summary: "The store of a takes more than a second for its calls"
              runbook: docs/reference/problems.md#store_slow
      - {alertname: StoreIsSlow, eval_time: 28m}
  - name: "WorkIsParked: two nodes report the same work"
    interval: 1m
    input_series:
      - series: 'talma_work_parked_now{job="shop",type="payment",system="a"}'
        values: '0x2 2x15 0x20'
      - series: 'talma_work_parked_now{job="shop",type="payment",system="b"}'
        values: '0x2 2x15 0x20'
    alert_rule_test:
      - {alertname: WorkIsParked, eval_time: 1m}
      - alertname: WorkIsParked
        eval_time: 17m
        exp_alerts:
          - exp_labels: {job: shop, type: payment, severity: ticket}
            exp_annotations:
              summary: "Parked work for payment waits for a retry: 2"
              runbook: docs/reference/problems.md#parked_work
      - {alertname: WorkIsParked, eval_time: 28m}
  - name: "RemindersAreOverdue: late for more than a restart"
    interval: 1m
    input_series:
      - series: 'talma_reminders_overdue{job="shop",type="cart",system="a"}'
        values: '7x10 0x20'
    alert_rule_test:
      - {alertname: RemindersAreOverdue, eval_time: 3m}
      - alertname: RemindersAreOverdue
        eval_time: 8m
        exp_alerts:
          - exp_labels: {job: shop, type: cart, severity: ticket}
            exp_annotations:
              summary: "Reminders of cart are late: 7"
              runbook: docs/reference/problems.md#overdue_reminders
      - {alertname: RemindersAreOverdue, eval_time: 28m}
  - name: "WorkIsBehind: longer than a burst"
    interval: 1m
    input_series:
      - series: 'talma_problems{job="shop",kind="overload",system="a"}'
        values: '1x10 0x20'
    alert_rule_test:
      - {alertname: WorkIsBehind, eval_time: 3m}
      - alertname: WorkIsBehind
        eval_time: 8m
        exp_alerts:
          - exp_labels: {job: shop, kind: overload, system: a, severity: ticket}
            exp_annotations:
              summary: "More work comes than a can do"
              runbook: docs/reference/problems.md#overload
      - {alertname: WorkIsBehind, eval_time: 28m}
  - name: "WorkflowIsStuck: stuck for longer than a rolling deploy"
    interval: 1m
    input_series:
      - series: 'talma_workflows_stuck{job="shop",type="trip",system="a"}'
        values: '1x10 0x20'
    alert_rule_test:
      - {alertname: WorkflowIsStuck, eval_time: 3m}
      - alertname: WorkflowIsStuck
        eval_time: 8m
        exp_alerts:
          - exp_labels: {job: shop, type: trip, severity: ticket}
            exp_annotations:
              summary: "Workflows of trip wait for an operator or for fixed code: 1"
              runbook: docs/reference/problems.md#stuck_workflows
      - {alertname: WorkflowIsStuck, eval_time: 28m}
  - name: "ProjectionLags: a small lag, then a large one"
    interval: 1m
    input_series:
      - series: 'talma_projection_lag_seconds{job="shop",projection="sales",system="a"}'
        values: '5x6 90x8 0x20'
    alert_rule_test:
      - {alertname: ProjectionLags, eval_time: 6m}
      - alertname: ProjectionLags
        eval_time: 14m
        exp_alerts:
          - exp_labels: {job: shop, projection: sales, severity: ticket}
            exp_annotations:
              summary: "The projection sales is 90 s behind"
              runbook: docs/reference/problems.md#lagging_projection
      - {alertname: ProjectionLags, eval_time: 28m}
  - name: "RetentionIsBlocked: a blip, then a lasting problem"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="blocked_retention",system="a"}'
        values: '0 1 0 1x10 0x20'
    alert_rule_test:
      - {alertname: RetentionIsBlocked, eval_time: 1m}
      - alertname: RetentionIsBlocked
        eval_time: 12m
        exp_alerts:
          - exp_labels: {kind: blocked_retention, system: a, severity: ticket}
            exp_annotations:
              summary: "A projection keeps a from deleting old events"
              runbook: docs/reference/problems.md#blocked_retention
      - {alertname: RetentionIsBlocked, eval_time: 28m}
  - name: "SnapshotIsOld: a blip, then a lasting problem"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="old_snapshot",system="a"}'
        values: '0 1 0 1x10 0x20'
    alert_rule_test:
      - {alertname: SnapshotIsOld, eval_time: 1m}
      - alertname: SnapshotIsOld
        eval_time: 12m
        exp_alerts:
          - exp_labels: {kind: old_snapshot, system: a, severity: ticket}
            exp_annotations:
              summary: "An old snapshot keeps the database of a from removing dead rows"
              runbook: docs/reference/problems.md#old_snapshot
      - {alertname: SnapshotIsOld, eval_time: 28m}
  - name: "CertificateExpires: from the first minute until the renewal"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="expiring_certificate",system="a"}'
        values: '0 0 1x5 0x20'
    alert_rule_test:
      - {alertname: CertificateExpires, eval_time: 1m}
      - alertname: CertificateExpires
        eval_time: 2m
        exp_alerts:
          - exp_labels: {kind: expiring_certificate, system: a, severity: ticket}
            exp_annotations:
              summary: "A TLS certificate of a expires soon, or has expired"
              runbook: docs/reference/problems.md#expiring_certificate
      - {alertname: CertificateExpires, eval_time: 10m}
  - name: "SecondInstanceRuns: a blip, then a lasting problem"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="second_instance",system="a"}'
        values: '0 1 0 1x10 0x20'
    alert_rule_test:
      - {alertname: SecondInstanceRuns, eval_time: 1m}
      - alertname: SecondInstanceRuns
        eval_time: 12m
        exp_alerts:
          - exp_labels: {kind: second_instance, system: a, severity: ticket}
            exp_annotations:
              summary: "Two instances of a run without a cluster"
              runbook: docs/reference/problems.md#second_instance
      - {alertname: SecondInstanceRuns, eval_time: 28m}
  - name: "CommitIsRejected: at once, and until the problem ends"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="rejected_commit",system="a"}'
        values: '0 0 1x4 0x20'
    alert_rule_test:
      - {alertname: CommitIsRejected, eval_time: 1m}
      - alertname: CommitIsRejected
        eval_time: 3m
        exp_alerts:
          - exp_labels: {kind: rejected_commit, system: a, severity: ticket}
            exp_annotations:
              summary: "The store of a has rejected a change permanently"
              runbook: docs/reference/problems.md#rejected_commit
      - {alertname: CommitIsRejected, eval_time: 20m}
  - name: "MemoryIsLow: a blip, then a lasting problem"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="low_memory",system="a"}'
        values: '0 1 0 1x10 0x20'
    alert_rule_test:
      - {alertname: MemoryIsLow, eval_time: 1m}
      - alertname: MemoryIsLow
        eval_time: 12m
        exp_alerts:
          - exp_labels: {kind: low_memory, system: a, severity: ticket}
            exp_annotations:
              summary: "The heap of a is nearly full"
              runbook: docs/reference/problems.md#low_memory
      - {alertname: MemoryIsLow, eval_time: 28m}
  - name: "AsksFail: cancelled asks do not count"
    interval: 1m
    input_series:
      - series: 'talma_asks_seconds_count{job="shop",type="cart",outcome="answered"}'
        values: '0+100x40'
      - series: 'talma_asks_seconds_count{job="shop",type="cart",outcome="cancelled"}'
        values: '0+50x40'
      - series: 'talma_asks_seconds_count{job="shop",type="cart",outcome="timed_out"}'
        values: '0x7 10+10x9 100x22'
    alert_rule_test:
      - {alertname: AsksFail, eval_time: 7m}
      - alertname: AsksFail
        eval_time: 16m
        exp_alerts:
          - exp_labels: {job: shop, type: cart, severity: page}
            exp_annotations: {summary: "More than 1 % of the asks to cart fail"}
      - {alertname: AsksFail, eval_time: 28m}
  - name: "MessagesPileUp: a burst, then a pile"
    interval: 1m
    input_series:
      - series: 'talma_messages_waiting{type="cart",system="a"}'
        values: '0 5000 0 2000x10 0x20'
    alert_rule_test:
      - {alertname: MessagesPileUp, eval_time: 2m}
      - alertname: MessagesPileUp
        eval_time: 12m
        exp_alerts:
          - exp_labels: {type: cart, system: a, severity: ticket}
            exp_annotations: {summary: "The actors of cart on a do not keep up"}
      - {alertname: MessagesPileUp, eval_time: 28m}
  - name: "ActorsCrashAgainAndAgain: one crash, then many"
    interval: 1m
    input_series:
      - series: 'talma_actors_crashes_by_type_total{job="shop",type="cart",system="a"}'
        values: '0 1x4 5+5x5 30x22'
    alert_rule_test:
      - {alertname: ActorsCrashAgainAndAgain, eval_time: 4m}
      - alertname: ActorsCrashAgainAndAgain
        eval_time: 11m
        exp_alerts:
          - exp_labels: {job: shop, type: cart, severity: ticket}
            exp_annotations: {summary: "The actors of cart have crashed more than 10 times in 10 minutes"}
      - {alertname: ActorsCrashAgainAndAgain, eval_time: 28m}
  - name: "A healthy program: a queue behind withMaxRunning, and rejected requests"
    interval: 1m
    input_series:
      - series: 'talma_reminders_overdue{job="shop",type="cart",system="b"}'
        values: '7x20'
      - series: 'talma_messages_waiting{job="shop",type="cart",system="a"}'
        values: '2000x20'
      - series: 'talma_bound_setting{job="shop",type="cart",system="a"}'
        values: '4x20'
      - series: 'talma_bound_waiting{job="shop",type="cart",system="a"}'
        values: '7x20'
      - series: 'talma_asks_seconds_count{job="shop",type="cart",outcome="answered"}'
        values: '0+100x20'
      - series: 'talma_asks_seconds_count{job="shop",type="cart",outcome="failed"}'
        values: '0+10x20'
    alert_rule_test:
      - {alertname: RemindersAreOverdue, eval_time: 15m}
      - {alertname: MessagesPileUp, eval_time: 15m}
      - {alertname: AsksFail, eval_time: 15m}
  - name: "Work hangs in all slots of withMaxRunning, and actors cannot start"
    interval: 1m
    input_series:
      - series: 'talma_reminders_overdue{job="shop",type="cart",system="a"}'
        values: '7x20'
      - series: 'talma_bound_setting{job="shop",type="cart",system="a"}'
        values: '4x20'
      - series: 'talma_problems{job="shop",kind="overdue_reminders",system="a"}'
        values: '1x20'
      - series: 'talma_asks_seconds_count{job="shop",type="cart",outcome="failed"}'
        values: '0+10x20'
      - series: 'talma_dead_letters_total{job="shop",reason="crashed"}'
        values: '0+10x20'
    promql_expr_test:
      - expr: count(ALERTS{alertname=~"RemindersAreOverdue|AsksFail",alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: "{}", value: 2}
  - name: "SupervisorGaveUp: a blip, then a lasting problem"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="supervisor_gave_up",system="a"}'
        values: '0 1 0 1x10 0x20'
    alert_rule_test:
      - {alertname: SupervisorGaveUp, eval_time: 1m}
      - alertname: SupervisorGaveUp
        eval_time: 12m
        exp_alerts:
          - exp_labels: {kind: supervisor_gave_up, system: a, severity: page}
            exp_annotations:
              summary: "A supervision tree of a has given up, and does not run"
              runbook: docs/reference/problems.md#supervisor_gave_up
      - {alertname: SupervisorGaveUp, eval_time: 28m}
  - name: "RemindersAreUnreadable: at once, and until the problem ends"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="unreadable_reminders",system="a"}'
        values: '0 0 1x4 0x30'
    alert_rule_test:
      - {alertname: RemindersAreUnreadable, eval_time: 1m}
      - alertname: RemindersAreUnreadable
        eval_time: 2m
        exp_alerts:
          - exp_labels: {kind: unreadable_reminders, system: a, severity: ticket}
            exp_annotations:
              summary: "a cannot read the reminders of an actor"
              runbook: docs/reference/problems.md#unreadable_reminders
      - {alertname: RemindersAreUnreadable, eval_time: 28m}
  - name: "ClockIsWrong: at once, and until the problem ends"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="wrong_clock",system="a"}'
        values: '0 0 1x4 0x30'
    alert_rule_test:
      - {alertname: ClockIsWrong, eval_time: 1m}
      - alertname: ClockIsWrong
        eval_time: 2m
        exp_alerts:
          - exp_labels: {kind: wrong_clock, system: a, severity: ticket}
            exp_annotations:
              summary: "A wrong clock delays the reminders of a"
              runbook: docs/reference/problems.md#wrong_clock
      - {alertname: ClockIsWrong, eval_time: 28m}
  - name: "TypeIsUnmovable: at once, and until the problem ends"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="unmovable",system="a"}'
        values: '0 0 1x4 0x30'
    alert_rule_test:
      - {alertname: TypeIsUnmovable, eval_time: 1m}
      - alertname: TypeIsUnmovable
        eval_time: 2m
        exp_alerts:
          - exp_labels: {kind: unmovable, system: a, severity: ticket}
            exp_annotations:
              summary: "A move would lose a monitor, a subscription or a timer in a"
              runbook: docs/reference/problems.md#unmovable
      - {alertname: TypeIsUnmovable, eval_time: 28m}
  - name: "ChildTypeIsUnknown: a blip, then a lasting problem"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="unknown_child_type",system="a"}'
        values: '0 1 0 1x10 0x20'
    alert_rule_test:
      - {alertname: ChildTypeIsUnknown, eval_time: 1m}
      - alertname: ChildTypeIsUnknown
        eval_time: 12m
        exp_alerts:
          - exp_labels: {kind: unknown_child_type, system: a, severity: ticket}
            exp_annotations:
              summary: "A workflow on a has a child whose type is not registered"
              runbook: docs/reference/problems.md#unknown_child_type
      - {alertname: ChildTypeIsUnknown, eval_time: 28m}
  - name: "StepsHang: a blip, then a lasting problem"
    interval: 1m
    input_series:
      - series: 'talma_problems{kind="hung_steps",system="a"}'
        values: '0 1 0 1x10 0x20'
    alert_rule_test:
      - {alertname: StepsHang, eval_time: 1m}
      - alertname: StepsHang
        eval_time: 12m
        exp_alerts:
          - exp_labels: {kind: hung_steps, system: a, severity: ticket}
            exp_annotations:
              summary: "Steps of workflows on a run beyond their time limits"
              runbook: docs/reference/problems.md#hung_steps
      - {alertname: StepsHang, eval_time: 28m}
  - name: "ActorsHang: one long message, then a hung actor"
    interval: 1m
    input_series:
      - series: 'talma_actors_hung{type="sms",system="a"}'
        values: '0 1 0 1x10 0x20'
    alert_rule_test:
      - {alertname: ActorsHang, eval_time: 1m}
      - alertname: ActorsHang
        eval_time: 12m
        exp_alerts:
          - exp_labels: {type: sms, system: a, severity: ticket}
            exp_annotations:
              summary: "Actors of sms on a hang in one message: 1"
              runbook: docs/reference/metrics.md#hung-actors
      - {alertname: ActorsHang, eval_time: 28m}
  - name: "Nobody is paged for a short outage, or for rejections beside two crashes of another type"
    interval: 15s
    input_series:
      - series: 'talma_asks_seconds_count{job="shop",type="cart",outcome="answered"}'
        values: '0+10x30 300x2 310+10x66'
      - series: 'talma_asks_seconds_count{job="shop",type="cart",outcome="timed_out"}'
        values: '_x31 10 20 30x66'
      - series: 'talma_asks_seconds_count{job="stock",type="item",outcome="answered"}'
        values: '0+27x100'
      - series: 'talma_asks_seconds_count{job="stock",type="item",outcome="failed"}'
        values: '0+3x100'
      - series: 'talma_dead_letters_total{job="stock",reason="crashed"}'
        values: '0x30 1x9 2x60'
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="AsksFail",alertstate="firing"}[1h])', eval_time: 24m}
  - name: "Series that first appear above zero"
    interval: 1m
    input_series:
      - series: 'talma_actors_crashes_by_type_total{job="shop",type="feed",system="a"}'
        values: '_x5 50x30'
      - series: 'talma_messages_waiting{job="shop",type="import",system="a"}'
        values: '_x5 5000 2000 0x28'
      - series: 'talma_messages_slow_seconds_sum{type="market",message="Tick"}'
        values: '_x5 8x30'
      - series: 'talma_messages_slow_seconds_max{type="market",message="Tick"}'
        values: '_x5 8x2 0x27'
      - series: 'talma_asks_seconds_bucket{type="market",le="1.0"}'
        values: '_x5 100x30'
      - series: 'talma_asks_seconds_bucket{type="market",le="+Inf"}'
        values: '_x5 100x30'
      - series: 'talma_store_commits_seconds_max{outcome="stored"}'
        values: '_x5 2x2 0x27'
    alert_rule_test:
      - {alertname: MessagesPileUp, eval_time: 5m}
      - alertname: ActorsCrashAgainAndAgain
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: shop, type: feed, severity: ticket}
            exp_annotations: {summary: "The actors of feed have crashed more than 10 times in 10 minutes"}
      - {alertname: ActorsCrashAgainAndAgain, eval_time: 20m}
    promql_expr_test:
      - expr: |
          topk(5, max by (type, message) (talma_messages_slow_seconds_max))
        eval_time: 6m
        exp_samples: [{labels: '{type="market",message="Tick"}', value: 8}]
      - expr: |
          topk(5, sum by (type, message) (
            (talma_messages_slow_seconds_sum unless talma_messages_slow_seconds_sum offset 5m)
            or increase(talma_messages_slow_seconds_sum[5m])))
        eval_time: 6m
        exp_samples: [{labels: '{type="market",message="Tick"}', value: 8}]
      - expr: |
          histogram_quantile(0.99, sum by (type, le) (
            (talma_asks_seconds_bucket unless talma_asks_seconds_bucket offset 5m)
            or increase(talma_asks_seconds_bucket[5m])))
        eval_time: 6m
        exp_samples: [{labels: '{type="market"}', value: 0.99}]
      - expr: |
          max(talma_store_commits_seconds_max)
        eval_time: 6m
        exp_samples: [{labels: '{}', value: 2}]
