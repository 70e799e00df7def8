// The search runs in the browser, without a server. VitePress sends these functions to the browser
// as text, so they cannot use anything outside of themselves.
export const search = {
  provider: 'local',
  options: {
    miniSearch: {
      options: {
        /**
         * Leaves out words that are in each question, or in each package name. The index also has the
         * words in names such as AskTimeoutException. Only the index gives the name of a field.
         */
        processTerm(term, field) {
          const noise = /^(a|an|and|are|at|be|can|com|dev|do|does|example|for|how|i|in|is|it|java|my|of|on|org|s|talma|that|the|to|what|when|why|with)$/
          const parts = field ? term.split(/(?<=[a-z])(?=[A-Z])/) : []
          return [term, ...(parts.length > 1 ? parts : [])].flatMap((part) => {
            const word = part.toLowerCase()
            if (noise.test(word)) return []
            if (word === 'backpressure') return ['back', 'pressure']
            return word.replace(/ies$/, 'y').replace(/([^s])s$/, '$1')
          })
        },
      },
      searchOptions: {
        boost: { title: 6, text: 2, titles: 1 },
        /** Shows the manual before the reference, and promises before the history of the project. */
        boostDocument(id) {
          if (/\/(adr|benchmarks|CHANGELOG|CONTRIBUTING)/.test(id)) return 0.2
          if (/promises|coming-from|performance|upgrading|releases|contributors/.test(id)) return 0.4
          return id.includes('/manual/') ? 1.5 : 1
        },
      },
    },
  },
}
