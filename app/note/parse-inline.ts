/** Parses inline Markdown, including emphasis, links, footnotes, and glossary terms. */
import type { Token, Tokens } from 'marked'
import { TermFinder } from './glossary-terms.ts'
import type { Inline } from './inline-types.ts'
import { instantAddress } from './link-syntax.ts'
import type { Story } from './run-context.ts'

/** The state that is carried through a lesson during parsing. */
export interface Reader {
  readonly terms: TermFinder
  readonly story: Story
}
/** Returns a context that does not mark glossary terms. */
export const plainly = ({ story }: Reader): Reader => ({ terms: new TermFinder([]), story })

const emphasisKinds: Readonly<Record<string, 'strong' | 'emphasis' | 'struck'>> = {
  strong: 'strong',
  em: 'emphasis',
  del: 'struck',
}

export function plainText(inside: readonly Inline[]): string {
  return inside
    .map((part) => ('inside' in part ? plainText(part.inside) : 'text' in part ? part.text : ''))
    .join('')
    .replace(/\s+/g, ' ')
}

export function inlinesFrom(tokens: readonly Token[], context: Reader): readonly Inline[] {
  return tokens.flatMap((token): readonly Inline[] => {
    const nested = 'tokens' in token && token.tokens ? token.tokens : []
    const kind = emphasisKinds[token.type]
    if (kind) return [{ kind, inside: inlinesFrom(nested, context) }]
    switch (token.type) {
      case 'codespan':
        return [{ kind: 'code', text: (token as Tokens.Codespan).text }]
      case 'br':
        return [{ kind: 'break' }]
      case 'link':
        return convertLink(token as Tokens.Link, context)
      case 'image':
        return [{ kind: 'text', text: (token as Tokens.Image).text }]
      default:
        return nested.length > 0
          ? inlinesFrom(nested, context)
          : convertText((token as Tokens.Text).text ?? token.raw, context)
    }
  })
}

function convertLink(
  { href, title, text, tokens }: Tokens.Link,
  context: Reader,
): readonly Inline[] {
  const { story } = context
  if (href.startsWith('=')) {
    return [
      { kind: 'number', text: collapseWhitespace(text), source: href.slice(1), run: story.run },
    ]
  }
  const inside = inlinesFrom(tokens, plainly(context))
  const address = instantAddress(href)
  if (address !== null) {
    return [{ kind: 'instant', at: story.instant(address, title ?? null), inside }]
  }
  const safe = sanitizeHref(href)
  return safe === null ? inside : [{ kind: 'link', href: safe, inside }]
}

const collapseWhitespace = (text: string) => text.replace(/\s+/g, ' ')

/** Allows only web and in-app links, so that a lesson cannot run a script. */
function sanitizeHref(href: string): string | null {
  return /^(https?:\/\/|#)/i.test(href) ? href : null
}

function convertText(text: string, context: Reader): readonly Inline[] {
  const inlines: Inline[] = []
  let from = 0
  for (const match of text.matchAll(/\[(\d{1,3})\]/g)) {
    inlines.push(...context.terms.mark(text.slice(from, match.index)))
    inlines.push({ kind: 'footnote', number: Number(match[1]) })
    from = match.index + match[0].length
  }
  inlines.push(...context.terms.mark(text.slice(from)))
  return inlines
}
