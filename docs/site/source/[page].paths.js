// Each source file or folder to which a page links has a page of its own.
import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { ROOT, sources } from '../.vitepress/repository.js'

export default {
  paths: () =>
    sources().map(({ path, page, files }) => ({
      params: { page: page.replace(/^source\/|\.html$/g, '') },
      content: [
        `# ${basename(path)}`,
        ...files.map((file) => `\`${file}\`\n\n\`\`\`${file.endsWith('.java') ? 'java' : 'text'}\n${readFileSync(join(ROOT, file), 'utf8')}\`\`\``),
      ].join('\n\n'),
    })),
}
