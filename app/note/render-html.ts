/** Renders lesson Markdown as HTML for other programs. In-app links become plain text. */

import type { MarkdownInline } from './markdown-inline-types.ts'
import type { MarkdownBlock } from './parse-markdown-blocks.ts'

const inlineTags = { strong: 'b', emphasis: 'i', struck: 's' } as const

export function renderInlinesAsHtml(inside: readonly MarkdownInline[]): string {
  return inside.map(renderInline).join('')
}

export function renderBlocksAsHtml(blocks: readonly MarkdownBlock[]): string {
  return blocks.map(renderBlock).join('')
}

/** Escapes text for use in element content or a quoted attribute. */
function escapeHtmlText(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}

function renderInline(part: MarkdownInline): string {
  switch (part.kind) {
    case 'strong':
    case 'emphasis':
    case 'struck': {
      const tag = inlineTags[part.kind]
      return `<${tag}>${renderInlinesAsHtml(part.inside)}</${tag}>`
    }
    case 'code':
      return `<code>${escapeHtmlText(part.text)}</code>`
    case 'link':
      // An in-app link has no target outside Orrery.
      if (part.href.startsWith('#')) return renderInlinesAsHtml(part.inside)
      return `<a href="${escapeHtmlText(part.href)}">${renderInlinesAsHtml(part.inside)}</a>`
    case 'instant':
      return renderInlinesAsHtml(part.inside)
    case 'footnote':
      return ''
    case 'break':
      return '<br>'
    default:
      return escapeHtmlText(part.text)
  }
}

function renderBlock(block: MarkdownBlock): string {
  switch (block.kind) {
    case 'heading':
      return `<h3>${renderInlinesAsHtml(block.inside)}</h3>`
    case 'paragraph':
      return `<p>${renderInlinesAsHtml(block.inside)}</p>`
    case 'code':
      return `<pre><code>${escapeHtmlText(block.text)}</code></pre>`
    case 'list': {
      const tag = block.ordered ? 'ol' : 'ul'
      const items = block.items.map((item) => `<li>${renderListItem(item)}</li>`)
      return `<${tag}>${items.join('')}</${tag}>`
    }
    case 'quote':
      return `<blockquote>${renderBlocksAsHtml(block.blocks)}</blockquote>`
    case 'question': {
      const answers = block.answers.map(({ inside }) => `<li>${renderInlinesAsHtml(inside)}</li>`)
      return `<blockquote>${renderBlocksAsHtml(block.asked)}<ol>${answers.join('')}</ol></blockquote>`
    }
    case 'table': {
      const row = (cells: readonly (readonly MarkdownInline[])[], tag: 'th' | 'td') =>
        `<tr>${cells.map((cell) => `<${tag}>${renderInlinesAsHtml(cell)}</${tag}>`).join('')}</tr>`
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
function renderListItem(item: readonly MarkdownBlock[]): string {
  const [first, ...others] = item
  if (first?.kind !== 'paragraph') return renderBlocksAsHtml(item)
  return renderInlinesAsHtml(first.inside) + renderBlocksAsHtml(others)
}
