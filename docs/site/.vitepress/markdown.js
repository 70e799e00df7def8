// @ts-check
// Coding assistants read Markdown, so the site also has each page in that form, and an index of them.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { home, sidebar } from './navigation.js'
import { PAGES, ROOT, siteLink } from './repository.js'

/**
 * Writes each page as Markdown beside its HTML, and `llms.txt`.
 * @param {string} folder the finished site
 * @param {string} base the path of the site on its server, with a slash at both ends
 */
export function writeMarkdown(folder, base) {
  for (const [file, page] of Object.entries(PAGES)) {
    const text = readFileSync(join(ROOT, file), 'utf8')
      .replace(/!\[([^\]]*)\]\([^)]*\)/g, '(Image: $1)')
      .replace(/\]\(([\w./-]+(?:#[^)]*)?)\)/g, (_, href) => `](${base}${siteLink(file, href).slice(1)})`)
    mkdirSync(dirname(join(folder, page)), { recursive: true })
    writeFileSync(join(folder, page), text)
  }
  const index = [
    `# ${home.hero.name}`,
    `> ${home.hero.text}. ${home.hero.tagline}`,
    `Begin with [Talma on one page](${base}manual/one-page.md), which is enough to build a service.`,
    ...sidebar.map(({ text, items = [] }) => `## ${text}\n\n${links(items, base, '').join('\n')}`),
  ]
  writeFileSync(join(folder, 'llms.txt'), `${index.join('\n\n')}\n`)
}

/**
 * Returns a line for each page of a group.
 * @param {import('vitepress').DefaultTheme.SidebarItem[]} entries
 * @param {string} base
 * @param {string} prefix the titles of the enclosing groups
 * @returns {string[]}
 */
function links(entries, base, prefix) {
  return entries.flatMap(({ text, link, items = [] }) =>
    link ? [`- [${prefix}${text}](${base}${link.slice(1)})`] : links(items, base, `${prefix}${text}: `),
  )
}
