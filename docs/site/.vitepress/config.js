import { cpSync } from 'node:fs'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { checkLinks } from './check.js'
import { writeMarkdown } from './markdown.js'
import { drawDiagrams } from './mermaid.js'
import { home, nav, sidebar } from './navigation.js'
import { JAVADOC, PAGES, ROOT, siteLink } from './repository.js'
import { search } from './search.js'

const ICON =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><rect width="32" height="32" rx="7" fill="#3b6fc9"/>' +
  '<path d="M8 11h16M16 11v12" stroke="#fff" stroke-width="4" stroke-linecap="round"/></svg>'

export default {
  title: 'Talma',
  description: 'Actors and durable workflows for Java 25',
  lang: 'en',
  head: [['link', { rel: 'icon', href: `data:image/svg+xml,${encodeURIComponent(ICON)}` }]],
  srcDir: ROOT,
  outDir: join(ROOT, 'target/site'),
  srcExclude: [
    '!(docs|benchmarks|examples|*.md)/**',
    'benchmarks/*/**',
    'examples/template/**',
    'examples/*/!(*.md|src)/**',
    'docs/format/**',
    'docs/site/!(source)/**',
  ],
  rewrites: { ...PAGES, 'docs/site/source/:page*': 'source/:page*' },
  ignoreDeadLinks: true, // checkLinks looks at the finished pages, with their anchors and the javadoc
  markdown: {
    languageAlias: { promql: 'sql' }, // the highlighter does not know PromQL
    // as repository viewers do it, so that links to headings work there, too
    anchor: { slugify: (title) => title.trim().toLowerCase().replace(/[^\p{L}\p{N}\s_-]/gu, '').replace(/\s/g, '-') },
    config(md) {
      drawDiagrams(md)
      md.core.ruler.push('repository_links', ({ tokens, env }) => {
        const file = relative(ROOT, env.realPath ?? env.path)
        for (const token of tokens.flatMap((each) => each.children ?? [])) {
          if (token.type === 'link_open') token.attrSet('href', siteLink(file, token.attrGet('href')))
        }
      })
    },
  },
  themeConfig: {
    nav,
    sidebar,
    outline: [2, 3],
    search,
  },
  transformPageData(page) {
    if (page.relativePath === 'index.md') return { frontmatter: home }
  },
  buildEnd({ outDir, site, pages, rewrites }) {
    cpSync(JAVADOC, join(outDir, 'api'), { recursive: true })
    writeMarkdown(outDir, site.base)
    checkLinks(outDir, site.base, pages.map((page) => (rewrites.map[page] ?? page).replace(/\.md$/, '.html')))
  },
  vite: {
    build: { chunkSizeWarningLimit: 1500 }, // the browser loads the search index at the first search
    plugins: [
      {
        name: 'vue-for-pages-outside-of-this-folder',
        enforce: 'pre',
        resolveId(id, importer) {
          if (/^vue(\/|$)/.test(id) && importer?.endsWith('.md')) {
            return this.resolve(id, fileURLToPath(import.meta.url), { skipSelf: true })
          }
        },
      },
    ],
  },
}
