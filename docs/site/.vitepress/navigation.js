import { PAGES } from './repository.js'

const TOPICS = {
  'Get started': {
    'What is Talma?': 'README.md',
    'Your own program': 'docs/guide.md',
    'The model': 'docs/model.md',
    'Which call does what': 'docs/calls.md',
    Examples: 'docs/examples.md',
    Recipes: 'docs/recipes.md',
  },
  Actors: {
    'Make an actor': 'docs/actors.md',
    'Send, ask and reply': 'docs/messages.md',
    'Start, stop and wait': 'docs/life-cycle.md',
    Supervision: 'docs/supervision.md',
    'Receive, stash, link, monitor': 'docs/primitives.md',
    'Back-pressure': 'docs/back-pressure.md',
    'Live streams': 'docs/streams.md',
    Testing: 'docs/testing.md',
  },
  'State and clusters': {
    'Durable actors': 'docs/durable.md',
    'Retries and parked work': 'docs/durable/failures.md',
    'Changing classes': 'docs/durable/classes.md',
    'Running durable actors': 'docs/durable/operation.md',
    'Promises of durable actors': 'docs/durable/promises.md',
    Workflows: 'docs/workflows.md',
    'Promises of workflows': 'docs/workflows/promises.md',
    'List and find actors': 'docs/data/find.md',
    'Send in a transaction': 'docs/data/transactions.md',
    'Events and projections': 'docs/data/events.md',
    Topics: 'docs/data/topics.md',
    'Cron reminders': 'docs/data/calendar.md',
    'Promises about data': 'docs/data/promises.md',
    'The cluster': 'docs/cluster/README.md',
    'Engines and failover': 'docs/cluster/engines.md',
    'Messages between nodes': 'docs/cluster/messages.md',
    'Locks and leaders': 'docs/cluster/locks.md',
    'Testing a cluster': 'docs/cluster/testing.md',
    'Operating a cluster': 'docs/cluster/operation.md',
    'Addresses and keys': 'docs/cluster/addresses.md',
    'Failure detection and gossip': 'docs/cluster/failure-detection.md',
  },
  'In production': {
    Checklist: 'docs/production.md',
    Upgrading: 'docs/upgrading.md',
    'A live web page': 'docs/observer.md',
    Metrics: 'docs/metrics.md',
    Tracing: 'docs/tracing.md',
    Performance: 'docs/performance.md',
    'Many actors': 'docs/performance/many-actors.md',
    'New JVMs': 'docs/performance/start.md',
  },
  'Spring Boot': {
    'A first service': 'docs/spring-boot.md',
    'Beans, web and tests': 'docs/spring/actors.md',
    'Run a service': 'docs/spring/operation.md',
    Properties: 'docs/spring/properties.md',
    'A sample service': 'docs/sample.md',
  },
  Troubleshooting: {
    Overview: 'docs/troubleshooting.md',
    'Asks and messages': 'docs/troubleshooting/messages.md',
    Actors: 'docs/troubleshooting/actors.md',
    'Durable actors': 'docs/troubleshooting/durable.md',
    Workflows: 'docs/troubleshooting/workflows.md',
    'The cluster': 'docs/troubleshooting/cluster.md',
    'OTP behaviours': 'docs/troubleshooting/otp.md',
  },
  'OTP behaviours': {
    GenServer: 'docs/otp/gen-server.md',
    GenStateMachine: 'docs/otp/gen-state-machine.md',
    Supervisor: 'docs/otp/supervisor.md',
    DynamicSupervisor: 'docs/otp/dynamic-supervisor.md',
    Registry: 'docs/otp/registry.md',
    Task: 'docs/otp/task.md',
    Agent: 'docs/otp/agent.md',
  },
  'Coming from …': {
    'Akka, Pekko': 'docs/coming-from-akka.md',
    'Akka Cluster, Persistence': 'docs/coming-from-akka-cluster.md',
    'Erlang, Elixir': 'docs/otp/coming-from-elixir.md',
    Orleans: 'docs/coming-from-orleans.md',
    'Temporal and DBOS': 'docs/coming-from-temporal.md',
    'Plain virtual threads': 'docs/coming-from-threads.md',
    'Casty, fauxtp': 'docs/coming-from-casty.md',
  },
  Semantics: {
    Overview: 'docs/semantics.md',
    Messages: 'docs/semantics/messages.md',
    Asks: 'docs/semantics/asks.md',
    'Deadlines and forwarding': 'docs/semantics/deadlines.md',
    Mailboxes: 'docs/semantics/mailboxes.md',
    'The life of an actor': 'docs/semantics/life-cycle.md',
    'Stop, kill and close': 'docs/semantics/stopping.md',
    'Names and passivation': 'docs/semantics/names.md',
    'Links and monitors': 'docs/semantics/links.md',
    Supervision: 'docs/semantics/supervision.md',
    'Events and logs': 'docs/semantics/events.md',
    'System messages': 'docs/semantics/system-messages.md',
    'Threads and wrong calls': 'docs/semantics/threads.md',
    'The cluster': 'docs/cluster/semantics.md',
    Servers: 'docs/otp/semantics-server.md',
    'State machines': 'docs/otp/semantics-machine.md',
    Supervisors: 'docs/otp/semantics.md',
    'Registries, tasks, agents': 'docs/otp/semantics-registry.md',
  },
  'Talma itself': {
    Architecture: 'docs/architecture.md',
    'Inside the cluster': 'docs/cluster/architecture.md',
    Decisions: 'docs/adr/README.md',
    Contributing: 'CONTRIBUTING.md',
    Releasing: 'docs/releasing.md',
    Security: 'SECURITY.md',
    Changes: 'CHANGELOG.md',
  },
}

/** The pages by topic. A page that does not exist is left out. */
export const sidebar = Object.entries(TOPICS).map(([text, pages], position) => ({
  text,
  collapsed: position > 3,
  items: Object.entries(pages)
    .filter(([, file]) => PAGES[file])
    .map(([title, file]) => ({ text: title, link: `/${PAGES[file]}` })),
}))

export const nav = [
  { text: 'Get started', link: '/guide' },
  { text: 'Examples', link: '/examples' },
  { text: 'Javadoc', link: '/api/index.html', target: '_self' },
]

/** What the start page shows above the text of the README. */
export const home = {
  layout: 'home',
  hero: {
    name: 'Talma',
    text: 'Actors for Java 25',
    tagline: 'Typed messages, supervision as in Erlang, and state that survives a crash, on one machine or on a cluster.',
    actions: [
      { text: 'Get started', link: '/guide' },
      { text: 'Recipes', link: '/recipes', theme: 'alt' },
      { text: 'Coming from Akka', link: '/coming-from-akka', theme: 'alt' },
    ],
  },
}
