/** Renders lesson Markdown as HTML for other programs. In-app links become plain text. */

import type { Inline } from './inline-types.ts'
import type { Block } from './parse-blocks.ts'

const inlineTags = { strong: 'b', emphasis: 'i', struck: 's' } as const

export function inlineHtml(inside: readonly Inline[]): string {
  return inside.map(renderInline).join('')
}

export function blocksHtml(blocks: readonly Block[]): string {
  return blocks.map(renderBlock).join('')
}

/** Escapes text for use in element content or a quoted attribute. */
export function escaped(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}

function renderInline(part: Inline): string {
  switch (part.kind) {
    case 'strong':
    case 'emphasis':
    case 'struck': {
      const tag = inlineTags[part.kind]
      return `<${tag}>${inlineHtml(part.inside)}</${tag}>`
    }
    case 'code':
      return `<code>${escaped(part.text)}</code>`
    case 'link':
      // An in-app link has no target outside Orrery.
      if (part.href.startsWith('#')) return inlineHtml(part.inside)
      return `<a href="${escaped(part.href)}">${inlineHtml(part.inside)}</a>`
    case 'instant':
      return inlineHtml(part.inside)
    case 'footnote':
      return ''
    case 'break':
      return '<br>'
    default:
      return escaped(part.text)
  }
}

function renderBlock(block: Block): string {
  switch (block.kind) {
    case 'heading':
      return `<h3>${inlineHtml(block.inside)}</h3>`
    case 'paragraph':
      return `<p>${inlineHtml(block.inside)}</p>`
    case 'code':
      return `<pre><code>${escaped(block.text)}</code></pre>`
    case 'list': {
      const tag = block.ordered ? 'ol' : 'ul'
      const items = block.items.map((item) => `<li>${renderListItem(item)}</li>`)
      return `<${tag}>${items.join('')}</${tag}>`
    }
    case 'quote':
      return `<blockquote>${blocksHtml(block.blocks)}</blockquote>`
    case 'question': {
      const answers = block.answers.map(({ inside }) => `<li>${inlineHtml(inside)}</li>`)
      return `<blockquote>${blocksHtml(block.asked)}<ol>${answers.join('')}</ol></blockquote>`
    }
    case 'table': {
      const row = (cells: readonly (readonly Inline[])[], tag: 'th' | 'td') =>
        `<tr>${cells.map((cell) => `<${tag}>${inlineHtml(cell)}</${tag}>`).join('')}</tr>`
      const rows = [row(block.head, 'th'), ...block.rows.map((cells) => row(cells, 'td'))]
      return `<table>${rows.join('')}</table>`
    }
    case 'rule':
      return '<hr>'
    case 'live':
      return ''
  }
}

/** Renders a list item without wrapping its first paragraph in `<p>`. */
function renderListItem(item: readonly Block[]): string {
  const [first, ...others] = item
  if (first?.kind !== 'paragraph') return blocksHtml(item)
  return inlineHtml(first.inside) + blocksHtml(others)
}
