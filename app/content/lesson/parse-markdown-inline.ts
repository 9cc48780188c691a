/** Parses inline Markdown, including emphasis, links, footnotes, and glossary terms. */
import type { Token, Tokens } from 'marked'
import { GlossaryTermFinder } from './glossary-terms.ts'
import type { LessonRunTracker } from './lesson-run-tracker.ts'
import { parseEventLinkAddress } from './link-syntax.ts'
import type { MarkdownInline } from './markdown-inline-types.ts'

/** The state that is carried through a lesson during parsing. */
export interface MarkdownParseContext {
  readonly terms: GlossaryTermFinder
  readonly runTracker: LessonRunTracker
  /** A card has no sources, so `items[0]` is no footnote there. */
  readonly isCard?: boolean
}
/** Returns a context that does not mark glossary terms. */
export const withoutGlossaryTerms = (context: MarkdownParseContext): MarkdownParseContext => ({
  ...context,
  terms: new GlossaryTermFinder([]),
})

const emphasisKinds: Readonly<Record<string, 'strong' | 'emphasis' | 'struck'>> = {
  strong: 'strong',
  em: 'emphasis',
  del: 'struck',
}

export function inlinesToPlainText(inlines: readonly MarkdownInline[]): string {
  return inlines
    .map((part) =>
      'children' in part ? inlinesToPlainText(part.children) : 'text' in part ? part.text : '',
    )
    .join('')
    .replace(/\s+/g, ' ')
}

export function convertInlineTokens(
  tokens: readonly Token[],
  context: MarkdownParseContext,
): readonly MarkdownInline[] {
  return tokens.flatMap((token): readonly MarkdownInline[] => {
    const nested = 'tokens' in token && token.tokens ? token.tokens : []
    const kind = emphasisKinds[token.type]
    if (kind) return [{ kind, children: convertInlineTokens(nested, context) }]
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
          ? convertInlineTokens(nested, context)
          : convertText((token as Tokens.Text).text ?? token.raw, context)
    }
  })
}

function convertLink(
  { href, title, text, tokens }: Tokens.Link,
  context: MarkdownParseContext,
): readonly MarkdownInline[] {
  const { runTracker } = context
  if (href.startsWith('=')) {
    return [
      {
        kind: 'number',
        text: collapseWhitespace(text),
        source: href.slice(1),
        run: runTracker.run,
        ...(title && { title }),
      },
    ]
  }
  const inlines = convertInlineTokens(tokens, withoutGlossaryTerms(context))
  const address = parseEventLinkAddress(href)
  if (address !== null) {
    return [
      {
        kind: 'instant',
        at: runTracker.createEventLink(address, title ?? null),
        children: inlines,
      },
    ]
  }
  const safe = sanitizeHref(href)
  return safe === null ? inlines : [{ kind: 'link', href: safe, children: inlines }]
}

const collapseWhitespace = (text: string) => text.replace(/\s+/g, ' ')

/** Allows only web and in-app links, so that a lesson cannot run a script. */
function sanitizeHref(href: string): string | null {
  return /^(https?:\/\/|#)/i.test(href) ? href : null
}

function convertText(text: string, context: MarkdownParseContext): readonly MarkdownInline[] {
  if (context.isCard) return context.terms.mark(text)
  const inlines: MarkdownInline[] = []
  let from = 0
  for (const match of text.matchAll(/\[(\d{1,3})\]/g)) {
    inlines.push(...context.terms.mark(text.slice(from, match.index)))
    inlines.push({ kind: 'footnote', number: Number(match[1]) })
    from = match.index + match[0].length
  }
  inlines.push(...context.terms.mark(text.slice(from)))
  return inlines
}
