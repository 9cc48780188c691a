/** A text as HTML for other programs: what leads into the window stays as its words. */

import type { Inline } from './inline-types.ts'
import type { Block } from './parse-blocks.ts'

const inlineTags = { strong: 'b', emphasis: 'i', struck: 's' } as const

/** Running text as HTML. */
export function inlineHtml(inside: readonly Inline[]): string {
  return inside.map(inline).join('')
}

/** Blocks as HTML. */
export function blocksHtml(blocks: readonly Block[]): string {
  return blocks.map(block).join('')
}

/** Text between tags, or in an attribute's quotes. */
export function escaped(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}

function inline(part: Inline): string {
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
      // A place in the window is none elsewhere.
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

function block(one: Block): string {
  switch (one.kind) {
    case 'heading':
      return `<h3>${inlineHtml(one.inside)}</h3>`
    case 'paragraph':
      return `<p>${inlineHtml(one.inside)}</p>`
    case 'code':
      return `<pre><code>${escaped(one.text)}</code></pre>`
    case 'list': {
      const tag = one.ordered ? 'ol' : 'ul'
      const items = one.items.map((item) => `<li>${listed(item)}</li>`)
      return `<${tag}>${items.join('')}</${tag}>`
    }
    case 'quote':
      return `<blockquote>${blocksHtml(one.blocks)}</blockquote>`
    case 'question': {
      const answers = one.answers.map(({ inside }) => `<li>${inlineHtml(inside)}</li>`)
      return `<blockquote>${blocksHtml(one.asked)}<ol>${answers.join('')}</ol></blockquote>`
    }
    case 'table': {
      const row = (cells: readonly (readonly Inline[])[], tag: 'th' | 'td') =>
        `<tr>${cells.map((cell) => `<${tag}>${inlineHtml(cell)}</${tag}>`).join('')}</tr>`
      const rows = [row(one.head, 'th'), ...one.rows.map((cells) => row(cells, 'td'))]
      return `<table>${rows.join('')}</table>`
    }
    case 'rule':
      return '<hr>'
    case 'live':
      return ''
  }
}

/** An item of one line stands without a paragraph around it. */
function listed(item: readonly Block[]): string {
  const [first, ...others] = item
  if (first?.kind !== 'paragraph') return blocksHtml(item)
  return inlineHtml(first.inside) + blocksHtml(others)
}
