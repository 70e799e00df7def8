import { PAGES } from './repository.js'

const PARTS = {
  Actors: {
    'First actors': 'docs/manual/first-actors.md',
    'Talma on one page': 'docs/manual/one-page.md',
    Concepts: 'docs/manual/concepts.md',
    'Write an actor': 'docs/manual/actors.md',
    'Ask and reply': 'docs/manual/asks.md',
    Timers: 'docs/manual/timers.md',
    Supervision: 'docs/manual/supervision.md',
    OTP: 'docs/manual/otp.md',
    Streams: 'docs/manual/streams.md',
    Recipes: 'docs/manual/recipes.md',
    Test: 'docs/manual/testing.md',
    Cluster: 'docs/manual/cluster.md',
  },
  'Durable actors': {
    'A durable shop': 'docs/manual/tutorial.md',
    'Durable actors': 'docs/manual/durable.md',
    'Reminders and cron': 'docs/manual/reminders.md',
    'Retries and parking': 'docs/manual/parked.md',
    'Schema evolution': 'docs/manual/schema-evolution.md',
    'Queries, events and rows': 'docs/manual/data.md',
  },
  Workflows: {
    'Steps and retries': 'docs/manual/workflows.md',
    Compensation: 'docs/manual/compensation.md',
    'Signals and children': 'docs/manual/signals.md',
    Limits: 'docs/manual/limits.md',
    'Test and simulate': 'docs/manual/testing-workflows.md',
  },
  Run: {
    'Spring Boot': 'docs/manual/spring-boot.md',
    Production: 'docs/manual/production.md',
    Deploy: 'docs/manual/deploying.md',
    'Monitor and repair': 'docs/manual/operations.md',
    Upgrade: 'docs/manual/upgrading.md',
    Performance: 'docs/manual/performance.md',
  },
  Guides: {
    'TCP connections': 'examples/gallery/src/main/java/dev/talma/examples/practical/devices/README.md',
    Browsers: 'examples/auction/README.md',
    'AI agents': 'examples/agent/README.md',
    Kafka: 'examples/kafka/README.md',
    'A sample service': 'examples/spring-service/README.md',
    Payments: 'docs/guides/payments.md',
    'An actor with a workflow': 'docs/guides/actor-and-workflow.md',
    'Find workflows': 'docs/guides/find-workflows.md',
    'Workflow recipes': 'docs/guides/workflow-recipes.md',
    'Cluster recipes': 'docs/guides/cluster-recipes.md',
    'Recipes for live services': 'docs/guides/live-recipes.md',
    'Personal data': 'docs/guides/personal-data.md',
    Scaling: 'docs/guides/scaling.md',
    Quarkus: 'docs/guides/quarkus.md',
  },
  Reference: {
    Overview: 'docs/reference/README.md',
    'All pages': 'docs/contents.md',
    Artifacts: 'docs/reference/artifacts.md',
    Examples: 'docs/reference/examples.md',
    Glossary: 'docs/reference/glossary.md',
    'Calls that look alike': 'docs/reference/choosing.md',
    'What Talma cannot know': 'docs/reference/cannot-know.md',
    'Upgrade steps by release': 'docs/reference/releases.md',
    'Actors: special cases': 'docs/reference/actors.md',
    'Rejections and exceptions': 'docs/reference/rejections.md',
    Routers: 'docs/reference/routers.md',
    'Stored data': {
      'Durable actors': 'docs/reference/durable.md',
      'Cron jobs': 'docs/reference/cron.md',
      Workflows: 'docs/reference/workflows.md',
      Limits: 'docs/reference/limits.md',
      'Workflow queries': 'docs/reference/workflow-queries.md',
      Forks: 'docs/reference/forks.md',
      'Indexes, transactions, projections': 'docs/reference/data.md',
      'Call Talma from SQL': 'docs/reference/sql.md',
      Classes: 'docs/reference/classes.md',
      Kotlin: 'docs/reference/kotlin.md',
      'Stores and tables': 'docs/reference/stores.md',
    },
    Cluster: {
      'Settings and calls': 'docs/reference/cluster/settings.md',
      Engines: 'docs/reference/cluster/engines.md',
      Messages: 'docs/reference/cluster/messages.md',
      Moves: 'docs/reference/cluster/moves.md',
      'Addresses and TLS': 'docs/reference/cluster/addresses.md',
      'Failure detection': 'docs/reference/cluster/failure-detection.md',
    },
    'Streams and topics': 'docs/reference/streams.md',
    Tests: 'docs/reference/testing.md',
    Simulation: 'docs/reference/simulation.md',
    OTP: 'docs/reference/otp.md',
    'Spring Boot': 'docs/reference/spring.md',
    'Spring properties': 'docs/reference/properties.md',
    Operations: {
      Overload: 'docs/reference/overload.md',
      Problems: 'docs/reference/problems.md',
      Repairs: 'docs/reference/repairs.md',
      Deploys: 'docs/reference/deploys.md',
      Shutdown: 'docs/reference/shutdown.md',
      Kubernetes: 'docs/reference/kubernetes.md',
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
    Forks: 'docs/contributors/forks.md',
    'Admission control': 'docs/contributors/admission.md',
    'The order of locks': 'docs/contributors/locks.md',
    'Instances without a cluster': 'docs/contributors/instances.md',
    'Inside the cluster': 'docs/contributors/cluster.md',
    Specification: {
      Overview: 'docs/contributors/specification/README.md',
      Messages: 'docs/contributors/specification/messages.md',
      Asks: 'docs/contributors/specification/asks.md',
      'Deadlines and forwarding': 'docs/contributors/specification/deadlines.md',
      Mailboxes: 'docs/contributors/specification/mailboxes.md',
      'The life of an actor': 'docs/contributors/specification/life-cycle.md',
      'Stop, kill and shutdown': 'docs/contributors/specification/stopping.md',
      'Names and passivation': 'docs/contributors/specification/names.md',
      'Links and monitors': 'docs/contributors/specification/links.md',
      Supervision: 'docs/contributors/specification/supervision.md',
      'Events and logs': 'docs/contributors/specification/events.md',
      'System messages': 'docs/contributors/specification/system-messages.md',
      'Threads and wrong calls': 'docs/contributors/specification/threads.md',
      'Durable actors': 'docs/contributors/specification/durable.md',
      Workflows: 'docs/contributors/specification/workflows.md',
      'Workflow queries': 'docs/contributors/specification/workflow-queries.md',
      Data: 'docs/contributors/specification/data.md',
      'SQL functions': 'docs/contributors/specification/sql.md',
      Overload: 'docs/contributors/specification/overload.md',
      Classes: 'docs/contributors/specification/classes.md',
      'Live streams': 'docs/contributors/specification/streams.md',
      'The cluster': 'docs/contributors/specification/cluster.md',
      Servers: 'docs/contributors/specification/servers.md',
      'State machines': 'docs/contributors/specification/machines.md',
      Supervisors: 'docs/contributors/specification/supervisors.md',
      'Registries, tasks, agents': 'docs/contributors/specification/registries.md',
    },
    Decisions: 'docs/adr/README.md',
    Contributing: 'CONTRIBUTING.md',
    Layout: 'docs/contributors/layout.md',
    Testing: 'docs/contributors/testing.md',
    Benchmarks: 'benchmarks/README.md',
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
    if (typeof entry !== 'string') return { text, collapsed: text !== 'Actors', items: entries(entry) }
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
      { text: 'On one page', link: '/manual/one-page', theme: 'alt' },
      { text: 'Concepts', link: '/manual/concepts', theme: 'alt' },
      { text: 'Coming from Akka', link: '/reference/coming-from/akka', theme: 'alt' },
    ],
  },
}
