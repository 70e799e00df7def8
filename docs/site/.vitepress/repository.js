// The site shows the repository: each Markdown file is a page, and a link to a file or folder leads
// to its page, its javadoc, or a page with its source.
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs'
import { dirname, extname, join, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

export const ROOT = resolve(fileURLToPath(import.meta.url), '../../../..')

/** The javadoc, which is there before the site. */
export const JAVADOC = join(ROOT, 'target/run/reports/apidocs')

/** The Markdown files of the repository that are pages, with their paths on the site. */
export const PAGES = Object.fromEntries(
  [...markdownIn('.'), ...markdownIn('benchmarks'), ...markdownBelow('docs'), ...guidesOfExamples()].map(
    (file) => [file, file.replace(/^docs\//, '').replace(/README\.md$/, 'index.md')],
  ),
)

/** Returns where a link of a Markdown file leads on the site. */
export function siteLink(file, href) {
  if (/^([a-z][a-z+.-]*:|#|\/)/i.test(href)) return href
  const [path, anchor] = href.split('#')
  const target = relative(ROOT, resolve(ROOT, dirname(file), path))
  return `/${PAGES[target] ?? javadocOf(target) ?? sourcePageOf(target)}${anchor ? `#${anchor}` : ''}`
}

/** Returns the sources to which pages link: for each, its path on the site and its files. An image is no source. */
export function sources() {
  const linked = Object.keys(PAGES).flatMap((file) =>
    [...readFileSync(join(ROOT, file), 'utf8').matchAll(/(?<!!\[[^\]]*)\]\(([^)#\s:]+)/g)].map(([, href]) =>
      relative(ROOT, resolve(ROOT, dirname(file), href)),
    ),
  )
  return [...new Set(linked)]
    .filter((path) => existsSync(join(ROOT, path)) && !PAGES[path] && !javadocOf(path))
    .map((path) => ({ path, page: sourcePageOf(path), files: filesOf(path) }))
}

function sourcePageOf(path) {
  return `source/${path.replace(/\/src\/(main|test)\/java\/dev\/talma/, '').replace(/\.\w+$/, '')}.html`
}

/** Returns the page of the javadoc for a class or package; undefined if it has none. */
function javadocOf(path) {
  const [, name] = path.match(/^modules\/[\w-]+\/src\/main\/java\/(.+)$/) ?? []
  if (!name) return undefined
  const page = extname(name) ? name.replace(/\.java$/, '').replace(/package-info$/, 'package-summary') : `${name}/package-summary`
  return existsSync(join(JAVADOC, `${page}.html`)) ? `api/${page}.html` : undefined
}

function filesOf(path) {
  if (!statSync(join(ROOT, path)).isDirectory()) return [path]
  return readdirSync(join(ROOT, path))
    .filter((name) => name.endsWith('.java') && name !== 'package-info.java')
    .map((name) => join(path, name))
}

/** Returns the Markdown files of a folder and of the folders below it, without those of the site itself. */
function markdownBelow(folder) {
  const below = readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== 'site')
    .flatMap((entry) => markdownBelow(join(folder, entry.name)))
  return [...markdownIn(folder), ...below]
}

/** Returns the guides that stand beside their examples. The template's README belongs to a new project. */
function guidesOfExamples() {
  return readdirSync(join(ROOT, 'examples'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== 'template')
    .flatMap((entry) => markdownIn(join('examples', entry.name)))
    .concat(markdownBelow('examples/gallery/src/main/java'))
}

function markdownIn(folder) {
  return readdirSync(join(ROOT, folder))
    .filter((name) => name.endsWith('.md'))
    .map((name) => join(folder, name))
}
