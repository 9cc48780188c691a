/** Running text: emphasis, links, footnotes, terms. */
import type { Token, Tokens } from 'marked'
import { TermFinder } from './glossary-terms.ts'
import type { Inline } from './inline-types.ts'
import { instantAddress } from './link-syntax.ts'
import type { Story } from './run-context.ts'

/** What is remembered while a note is read from top to bottom. */
export interface Reader {
  readonly terms: TermFinder
  readonly story: Story
}
/** The same, where no term is marked. */
export const plainly = ({ story }: Reader): Reader => ({ terms: new TermFinder([]), story })

const simple: Readonly<Record<string, 'strong' | 'emphasis' | 'struck'>> = {
  strong: 'strong',
  em: 'emphasis',
  del: 'struck',
}

/** What running text says, without its marks. */
export function plainText(inside: readonly Inline[]): string {
  return inside
    .map((part) => ('inside' in part ? plainText(part.inside) : 'text' in part ? part.text : ''))
    .join('')
    .replace(/\s+/g, ' ')
}

/** Running text from its tokens. */
export function inlinesFrom(tokens: readonly Token[], reader: Reader): readonly Inline[] {
  return tokens.flatMap((token): readonly Inline[] => {
    const nested = 'tokens' in token && token.tokens ? token.tokens : []
    const kind = simple[token.type]
    if (kind) return [{ kind, inside: inlinesFrom(nested, reader) }]
    switch (token.type) {
      case 'codespan':
        return [{ kind: 'code', text: (token as Tokens.Codespan).text }]
      case 'br':
        return [{ kind: 'break' }]
      case 'link':
        return linkFrom(token as Tokens.Link, reader)
      case 'image':
        return [{ kind: 'text', text: (token as Tokens.Image).text }]
      default:
        return nested.length > 0
          ? inlinesFrom(nested, reader)
          : textFrom((token as Tokens.Text).text ?? token.raw, reader)
    }
  })
}

function linkFrom({ href, title, text, tokens }: Tokens.Link, reader: Reader): readonly Inline[] {
  const { story } = reader
  if (href.startsWith('=')) {
    return [{ kind: 'number', text: oneLine(text), source: href.slice(1), run: story.run }]
  }
  const inside = inlinesFrom(tokens, plainly(reader))
  const address = instantAddress(href)
  if (address !== null) {
    return [{ kind: 'instant', at: story.instant(address, title ?? null), inside }]
  }
  const safe = safeHref(href)
  return safe === null ? inside : [{ kind: 'link', href: safe, inside }]
}

const oneLine = (text: string) => text.replace(/\s+/g, ' ')

/** Nothing but the web and places in the window: a note can start no script. */
function safeHref(href: string): string | null {
  return /^(https?:\/\/|#)/i.test(href) ? href : null
}

function textFrom(text: string, reader: Reader): readonly Inline[] {
  const found: Inline[] = []
  let from = 0
  for (const match of text.matchAll(/\[(\d{1,3})\]/g)) {
    found.push(...reader.terms.mark(text.slice(from, match.index)))
    found.push({ kind: 'footnote', number: Number(match[1]) })
    from = match.index + match[0].length
  }
  found.push(...reader.terms.mark(text.slice(from)))
  return found
}
