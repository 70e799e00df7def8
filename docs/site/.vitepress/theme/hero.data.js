// The code beside the title of the start page: the actor of the README, without comments.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createMarkdownRenderer } from 'vitepress'
import { ROOT } from '../repository.js'

const README = join(ROOT, 'README.md')

export default {
  watch: [README],
  async load() {
    const [actor] = readFileSync(README, 'utf8').match(/Actor<Counter> counter\(\) \{[^]*?\n\}/)
    const markdown = await createMarkdownRenderer(ROOT)
    return markdown.render(`\`\`\`java\n${actor.replace(/ *\/\/.*/g, '')}\n\`\`\``, { path: README })
  },
}
