import { PAGES } from './repository.js'

const TOPICS = {
  'Get started': {
    'What is Talma?': 'README.md',
    'Your own program': 'docs/guide.md',
    'The model': 'docs/model.md',
    Examples: 'docs/examples.md',
    Recipes: 'docs/recipes.md',
    Troubleshooting: 'docs/troubleshooting.md',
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
    'The cluster': 'docs/cluster/README.md',
  },
  'In production': {
    Checklist: 'docs/production.md',
    'Spring Boot': 'docs/spring-boot.md',
    'A sample service': 'docs/sample.md',
    'A live web page': 'docs/observer.md',
    Metrics: 'docs/metrics.md',
    Tracing: 'docs/tracing.md',
    Performance: 'docs/performance.md',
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
    'Erlang, Elixir': 'docs/otp/coming-from-elixir.md',
    Orleans: 'docs/coming-from-orleans.md',
    'Plain virtual threads': 'docs/coming-from-threads.md',
    'Casty, fauxtp': 'docs/coming-from-casty.md',
  },
  Semantics: {
    'The core': 'docs/semantics.md',
    'The cluster': 'docs/cluster/semantics.md',
    Servers: 'docs/otp/semantics-server.md',
    'State machines': 'docs/otp/semantics-machine.md',
    Supervisors: 'docs/otp/semantics.md',
    'Registries, tasks, agents': 'docs/otp/semantics-registry.md',
  },
  'Talma itself': {
    Architecture: 'docs/architecture.md',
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
