import { PAGES } from './repository.js'

const PARTS = {
  Start: {
    'First actors': 'docs/manual/first-actors.md',
    'A durable shop': 'docs/manual/tutorial.md',
    Concepts: 'docs/manual/concepts.md',
    'Spring Boot': 'docs/manual/spring-boot.md',
    Quarkus: 'docs/manual/quarkus.md',
    'A sample service': 'docs/manual/sample.md',
  },
  Actors: {
    'Write an actor': 'docs/manual/actors.md',
    'Ask and reply': 'docs/manual/asks.md',
    'Timers and slow work': 'docs/manual/timers.md',
    Supervision: 'docs/manual/supervision.md',
    'OTP behaviours': 'docs/manual/otp.md',
    'Streams and topics': 'docs/manual/streams.md',
    'Browsers in production': 'docs/manual/browsers.md',
    Recipes: 'docs/manual/recipes.md',
  },
  'Durable actors': {
    Basics: 'docs/manual/durable.md',
    'Idempotent requests': 'docs/manual/idempotency.md',
    'Reminders and cron': 'docs/manual/reminders.md',
    'Retries and parked messages': 'docs/manual/parked.md',
    'Schema evolution': 'docs/manual/schema-evolution.md',
    'Queries and transactions': 'docs/manual/data.md',
    'Events and projections': 'docs/manual/events.md',
    Rows: 'docs/manual/rows.md',
  },
  Workflows: {
    'First workflow': 'docs/manual/workflows.md',
    'Retries and timeouts': 'docs/manual/workflow-retries.md',
    'Compensation (sagas)': 'docs/manual/compensation.md',
    'Signals and parallel steps': 'docs/manual/signals.md',
    'Child workflows': 'docs/manual/children.md',
    'An actor with a workflow': 'docs/manual/actor-and-workflow.md',
    'Concurrency and rate limits': 'docs/manual/limits.md',
    'Find workflows': 'docs/manual/find-workflows.md',
    'Workflow recipes': 'docs/manual/workflow-recipes.md',
  },
  Test: {
    'Test actors': 'docs/manual/testing.md',
    'Test workflows': 'docs/manual/testing-workflows.md',
    Simulation: 'docs/manual/simulation.md',
  },
  Run: {
    Checklist: 'docs/manual/production.md',
    Cluster: 'docs/manual/cluster.md',
    Overload: 'docs/manual/overload.md',
    'Deploy new code': 'docs/manual/deploying.md',
    'Rehearse a deploy': 'docs/manual/rehearsal.md',
    Monitoring: 'docs/manual/operations.md',
    'Fix stuck work': 'docs/manual/stuck-work.md',
    'Upgrade Talma': 'docs/manual/upgrading.md',
    Performance: 'docs/manual/performance.md',
    'When one PostgreSQL is not enough': 'docs/manual/scaling.md',
  },
  Guides: {
    'AI agents': 'docs/manual/agents.md',
    Payments: 'docs/manual/payments.md',
    Kafka: 'docs/manual/kafka.md',
    'Call Talma from SQL': 'docs/manual/sql.md',
    'Personal data': 'docs/manual/personal-data.md',
  },
  Reference: {
    Overview: 'docs/reference/README.md',
    Artifacts: 'docs/reference/artifacts.md',
    Examples: 'docs/reference/examples.md',
    Glossary: 'docs/reference/glossary.md',
    'Upgrade steps by release': 'docs/reference/releases.md',
    'Stored data': {
      'Durable actors': 'docs/reference/durable.md',
      Workflows: 'docs/reference/workflows.md',
      'Workflow queries': 'docs/reference/workflow-queries.md',
      'Restarts and forks': 'docs/reference/restarts.md',
      'Workflows that are not strict': 'docs/reference/non-strict-workflows.md',
      'Indexes, transactions, projections': 'docs/reference/data.md',
      'SQL functions and views': 'docs/reference/sql.md',
      Classes: 'docs/reference/classes.md',
      Kotlin: 'docs/reference/kotlin.md',
      'Stores and tables': 'docs/reference/stores.md',
    },
    Cluster: {
      'Settings and calls': 'docs/reference/cluster/settings.md',
      Engines: 'docs/reference/cluster/engines.md',
      Messages: 'docs/reference/cluster/messages.md',
      'Addresses and TLS': 'docs/reference/cluster/addresses.md',
      'Failure detection': 'docs/reference/cluster/failure-detection.md',
    },
    'Streams and topics': 'docs/reference/streams.md',
    Simulation: 'docs/reference/simulation.md',
    OTP: 'docs/reference/otp.md',
    'Spring Boot': 'docs/reference/spring.md',
    'Spring properties': 'docs/reference/properties.md',
    Operations: {
      'Overload: the numbers': 'docs/reference/overload.md',
      Problems: 'docs/reference/problems.md',
      'Rehearsals and exports': 'docs/reference/rehearsal.md',
      Observer: 'docs/reference/observer.md',
      'Command line': 'docs/reference/cli.md',
      Metrics: 'docs/reference/metrics.md',
      Tracing: 'docs/reference/tracing.md',
    },
    Troubleshooting: {
      Overview: 'docs/reference/troubleshooting.md',
      'Asks and messages': 'docs/reference/troubleshooting/messages.md',
      Actors: 'docs/reference/troubleshooting/actors.md',
      'Durable actors': 'docs/reference/troubleshooting/durable.md',
      Workflows: 'docs/reference/troubleshooting/workflows.md',
      'The cluster': 'docs/reference/troubleshooting/cluster.md',
      'OTP behaviours': 'docs/reference/troubleshooting/otp.md',
    },
    Promises: {
      Overview: 'docs/reference/promises.md',
      Messages: 'docs/reference/promises/messages.md',
      Asks: 'docs/reference/promises/asks.md',
      'Deadlines and forwarding': 'docs/reference/promises/deadlines.md',
      Mailboxes: 'docs/reference/promises/mailboxes.md',
      'The life of an actor': 'docs/reference/promises/life-cycle.md',
      'Stop, kill and close': 'docs/reference/promises/stopping.md',
      'Names and passivation': 'docs/reference/promises/names.md',
      'Links and monitors': 'docs/reference/promises/links.md',
      Supervision: 'docs/reference/promises/supervision.md',
      'Events and logs': 'docs/reference/promises/events.md',
      'System messages': 'docs/reference/promises/system-messages.md',
      'Threads and wrong calls': 'docs/reference/promises/threads.md',
      'Durable actors': 'docs/reference/promises/durable.md',
      Workflows: 'docs/reference/promises/workflows.md',
      'Workflow queries': 'docs/reference/promises/workflow-queries.md',
      Data: 'docs/reference/promises/data.md',
      'SQL functions': 'docs/reference/promises/sql.md',
      Overload: 'docs/reference/promises/overload.md',
      'The cluster': 'docs/reference/promises/cluster.md',
      Servers: 'docs/reference/promises/servers.md',
      'State machines': 'docs/reference/promises/machines.md',
      Supervisors: 'docs/reference/promises/supervisors.md',
      'Registries, tasks, agents': 'docs/reference/promises/registries.md',
    },
    'Coming from …': {
      'Akka, Pekko': 'docs/reference/coming-from/akka.md',
      'Akka Cluster, Persistence': 'docs/reference/coming-from/akka-cluster.md',
      'Erlang, Elixir': 'docs/reference/coming-from/elixir.md',
      Orleans: 'docs/reference/coming-from/orleans.md',
      'Temporal and DBOS': 'docs/reference/coming-from/temporal.md',
      'Plain virtual threads': 'docs/reference/coming-from/threads.md',
      'Casty, fauxtp': 'docs/reference/coming-from/casty.md',
    },
  },
  Contributors: {
    Architecture: 'docs/contributors/architecture.md',
    'A map of the runtime': 'docs/contributors/runtime-map.md',
    'Restarts and forks': 'docs/contributors/restarts.md',
    'Admission control': 'docs/contributors/admission.md',
    'Instances without a cluster': 'docs/contributors/instances.md',
    'Inside the cluster': 'docs/contributors/cluster.md',
    Decisions: 'docs/adr/README.md',
    Contributing: 'CONTRIBUTING.md',
    Layout: 'docs/contributors/layout.md',
    Testing: 'docs/contributors/testing.md',
    Benchmarks: 'benchmarks/README.md',
    'Further results': 'benchmarks/results.md',
    Releasing: 'docs/contributors/releasing.md',
    Security: 'SECURITY.md',
    Changes: 'CHANGELOG.md',
  },
}

/** @typedef {{ [title: string]: string | Group }} Group */

/**
 * Returns the entries of a group: pages, and groups of pages. Only the first part, and the group of the current page, are unfolded.
 * @param {Group} group
 * @returns {import('vitepress').DefaultTheme.SidebarItem[]}
 */
function entries(group) {
  return Object.entries(group).map(([text, entry]) => {
    if (typeof entry !== 'string') return { text, collapsed: text !== 'Start', items: entries(entry) }
    if (!PAGES[entry]) throw new Error(`The navigation names ${entry}, which does not exist`)
    return { text, link: `/${PAGES[entry]}` }
  })
}

export const sidebar = entries(PARTS)

export const nav = [
  { text: 'Manual', link: '/manual/first-actors' },
  { text: 'Reference', link: '/reference/' },
  { text: 'Contributors', link: '/contributors/architecture' },
  { text: 'Javadoc', link: '/api/index.html', target: '_self' },
]

/** What the start page shows above the text of the README. */
export const home = {
  layout: 'home',
  hero: {
    name: 'Talma',
    text: 'Actors and durable workflows for Java',
    tagline: 'State without locks, and methods that resume after a crash, on the PostgreSQL that you already have.',
    actions: [
      { text: 'Get started', link: '/manual/first-actors' },
      { text: 'Concepts', link: '/manual/concepts', theme: 'alt' },
      { text: 'Coming from Akka', link: '/reference/coming-from/akka', theme: 'alt' },
    ],
  },
}
