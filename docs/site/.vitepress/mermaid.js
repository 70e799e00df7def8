import mermaid, { getRegisteredDiagramsMetadata } from 'mermaid'

const types = getRegisteredDiagramsMetadata().map(({ id }) => id).filter((id) => !['error', '---'].includes(id))
mermaid.initialize({ theme: 'neutral', fontFamily: 'Inter, sans-serif' })
await mermaid.preload({ themes: ['neutral'], types })

/** Draws the code blocks of the language `mermaid` while the site is built. */
export function drawDiagrams(md) {
  const fence = md.renderer.rules.fence
  md.renderer.rules.fence = (tokens, index, options, env, self) => {
    if (tokens[index].info.trim() !== 'mermaid') return fence(tokens, index, options, env, self)
    const { svg } = mermaid.renderSync(tokens[index].content, { id: `diagram-${index}` })
    return `<figure class="diagram" v-pre>${svg}</figure>`
  }
}
