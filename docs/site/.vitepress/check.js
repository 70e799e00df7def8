import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Throws an error that names the links of the pages whose file or anchor does not exist. */
export function checkLinks(folder, base, pages) {
  const dead = pages.flatMap((page) =>
    attributes(folder, page, /<a\s[^>]*?href="([^"]+)"/g)
      .map((href) => new URL(href, `file://${base}${page}`))
      .filter(({ protocol }) => protocol === 'file:')
      .filter(({ pathname, hash }) => {
        const file = decodeURIComponent(pathname).slice(base.length).replace(/(^|\/)$/, '$1index.html')
        if (!existsSync(join(folder, file))) return true
        return hash && !attributes(folder, file, /\sid="([^"]+)"/g).includes(decodeURIComponent(hash.slice(1)))
      })
      .map(({ pathname, hash }) => `${page} links to ${pathname}${hash}`),
  )
  if (dead.length > 0) throw new Error(`These links lead nowhere:\n  ${[...new Set(dead)].join('\n  ')}`)
}

const found = new Map()

/** Returns the values that a pattern finds in a page. */
function attributes(folder, page, pattern) {
  const key = `${pattern} ${page}`
  if (!found.has(key)) {
    const html = readFileSync(join(folder, page), 'utf8')
    found.set(key, [...html.matchAll(pattern)].map(([, value]) => unescape(value)))
  }
  return found.get(key)
}

function unescape(text) {
  return text.replace(/&(lt|gt|quot|amp);/g, (_, name) => ({ lt: '<', gt: '>', quot: '"', amp: '&' })[name])
}
