/** A note as a tree of our own: Markdown parsed, live blocks and footnotes found, no HTML kept. */
import { lexer, type Token, type Tokens } from 'marked'
import { TermFinder } from './glossary-terms.ts'
import type { Inline } from './inline-types.ts'
import { slugOf } from './link-syntax.ts'
import { inlinesFrom, plainly, type Reader } from './parse-inline.ts'
import type { Instant } from './resolve-instant.ts'
import { type Live, Story } from './run-context.ts'

/** A piece of a note, as high as it needs. */
export type Block =
  | ({ readonly kind: 'heading'; readonly level: number; readonly id: string } & Running)
  | ({ readonly kind: 'paragraph' } & Running)
  | { readonly kind: 'code'; readonly language: string; readonly text: string }
  | {
      readonly kind: 'list'
      readonly ordered: boolean
      readonly start: number
      readonly items: readonly (readonly Block[])[]
    }
  | { readonly kind: 'quote'; readonly blocks: readonly Block[] }
  /** A quotation that ends with two to four numbered answers. */
  | ({ readonly kind: 'question' } & Question)
  | {
      readonly kind: 'table'
      readonly head: readonly (readonly Inline[])[]
      readonly rows: readonly (readonly (readonly Inline[])[])[]
    }
  | { readonly kind: 'rule' }
  | Live
/** What a note asks before it goes on: the run decides which answer is right. */
export interface Question {
  readonly asked: readonly Block[]
  readonly answers: readonly Answer[]
}
/** An answer; the right one is a link to an instant that happens. */
export interface Answer {
  readonly inside: readonly Inline[]
  readonly at: Instant | null
}
interface Running {
  readonly inside: readonly Inline[]
}

/** Takes Markdown apart. Terms are marked where they first occur, if a glossary is given. */
export function parseBlocks(markdown: string, terms: readonly string[] = []): Block[] {
  return blocksFrom(lexer(markdown), { terms: new TermFinder(terms), story: new Story() })
}

/** A card, taken apart. */
export interface CardText {
  readonly question: readonly Inline[]
  readonly answer: readonly Block[]
}

/**
 * Takes a card apart. It is read as one paragraph: the answer speaks of the question's run, and
 * goes on from the instant at which that stands.
 */
export function parseCard({ question, answer }: { question: string; answer: string }): CardText {
  const reader = { terms: new TermFinder([]), story: new Story() }
  const heading = lexer(`## ${question}`)[0] as Tokens.Heading
  const rest = lexer(answer)
  return reader.story.paragraph([heading, ...rest], () => ({
    question: inlinesFrom(heading.tokens, reader),
    answer: blocksFrom(rest, reader),
  }))
}

/** A text without the section of that heading, and the section; which is empty if there is none. */
export function takenOut(
  blocks: readonly Block[],
  id: string,
): [others: readonly Block[], section: readonly Block[]] {
  const start = blocks.findIndex((block) => block.kind === 'heading' && block.id === id)
  if (start < 0) return [blocks, []]
  const { level } = blocks[start] as Block & { kind: 'heading' }
  const length = blocks
    .slice(start + 1)
    .findIndex((block) => block.kind === 'heading' && block.level <= level)
  const end = length < 0 ? blocks.length : start + 1 + length
  return [[...blocks.slice(0, start), ...blocks.slice(end)], blocks.slice(start, end)]
}

/** Takes one line of Markdown apart: a title, a cell, a task. */
export function parseInline(markdown: string): readonly Inline[] {
  const [first] = parseBlocks(markdown)
  return first && 'inside' in first ? first.inside : [{ kind: 'text', text: markdown }]
}

function blocksFrom(tokens: readonly Token[], reader: Reader): Block[] {
  return tokens.flatMap((token) => blockFrom(token, reader))
}

function blockFrom(token: Token, reader: Reader): Block[] {
  switch (token.type) {
    case 'heading': {
      const heading = token as Tokens.Heading
      const inside = reader.story.paragraph(heading.tokens, () =>
        inlinesFrom(heading.tokens, plainly(reader)),
      )
      return [{ kind: 'heading', level: heading.depth, id: slugOf(heading.text), inside }]
    }
    case 'paragraph':
    case 'text':
      return paragraphFrom(token as Tokens.Paragraph, reader)
    case 'code': {
      const { lang, text } = token as Tokens.Code
      return [{ kind: 'code', language: lang ?? '', text }]
    }
    case 'list': {
      const { ordered, start, items } = token as Tokens.List
      return [
        {
          kind: 'list',
          ordered,
          start: start === '' ? 1 : start,
          items: items.map((item) => blocksFrom(item.tokens, reader)),
        },
      ]
    }
    case 'blockquote':
      return [quoteFrom(token as Tokens.Blockquote, reader)]
    case 'table':
      return [tableFrom(token as Tokens.Table, reader)]
    case 'hr':
      return [{ kind: 'rule' }]
    case 'html':
      return paragraphFrom(plain(token.raw), reader)
    default:
      return []
  }
}

function quoteFrom({ tokens }: Tokens.Blockquote, reader: Reader): Block {
  return reader.story.paragraph(tokens, () => {
    const end = tokens.findLastIndex(({ type }) => type !== 'space')
    const list = tokens[end] as Tokens.List | undefined
    const isQuestion = list?.type === 'list' && list.ordered && isAnswers(list.items)
    if (!isQuestion) return { kind: 'quote', blocks: blocksFrom(tokens, reader) }
    const asked = blocksFrom(tokens.slice(0, end), reader)
    const answers = list.items.map((item) => reader.story.branch(() => answerFrom(item, reader)))
    return { kind: 'question', asked, answers }
  })
}

/** Two to four, each a line of text. */
function isAnswers(items: readonly Tokens.ListItem[]): boolean {
  const isLine = ({ tokens }: Tokens.ListItem) => tokens.length === 1 && tokens[0]!.type === 'text'
  return items.length >= 2 && items.length <= 4 && items.every(isLine)
}

function answerFrom({ tokens }: Tokens.ListItem, reader: Reader): Answer {
  const inside = inlinesFrom(tokens, plainly(reader))
  return { inside, at: firstInstant(inside) }
}

function firstInstant(inside: readonly Inline[]): Instant | null {
  for (const part of inside) {
    const at =
      part.kind === 'instant' ? part.at : 'inside' in part ? firstInstant(part.inside) : null
    if (at !== null) return at
  }
  return null
}

/** A row is a paragraph. */
function tableFrom({ header, rows }: Tokens.Table, reader: Reader): Block {
  const rowFrom = (row: readonly Tokens.TableCell[]) =>
    reader.story.paragraph(
      row.flatMap(({ tokens }) => tokens),
      () => row.map(({ tokens }) => inlinesFrom(tokens, reader)),
    )
  return { kind: 'table', head: rowFrom(header), rows: rows.map(rowFrom) }
}

function plain(text: string): Tokens.Paragraph {
  const token: Tokens.Text = { type: 'text', raw: text, text, escaped: false }
  return { type: 'paragraph', raw: text, text, tokens: [token] }
}

/** A paragraph; its lines that are live blocks become blocks between what stands around them. */
function paragraphFrom(token: Tokens.Paragraph, reader: Reader): Block[] {
  const lines = token.raw.trim().split('\n')
  if (!lines.some((line) => liveFrom(line) !== null)) {
    const tokens = token.tokens ?? plain(token.text).tokens
    const inside = reader.story.paragraph(tokens, () => inlinesFrom(tokens, reader))
    return [{ kind: 'paragraph', inside }]
  }
  const blocks: Block[] = []
  let text: string[] = []
  const close = () => {
    if (text.length > 0) blocks.push(...blocksFrom(lexer(text.join('\n')), reader))
    text = []
  }
  for (const line of lines) {
    const live = liveFrom(line)
    if (live === null) text.push(line)
    else {
      close()
      const at = reader.story.live(live.name, live.settings)
      blocks.push({ ...live, at })
    }
  }
  close()
  return blocks
}

const liveNames: ReadonlySet<string> = new Set(['run', 'topology', 'sequence', 'table'])

/** A line that is nothing but a live block. */
export function liveFrom(line: string): Omit<Live, 'at'> | null {
  const match = /^\{(\w+)((?:\s+[\w-]+=(?:"[^"]*"|[^\s"]+))*)\s*\}$/.exec(line.trim())
  if (!match || !liveNames.has(match[1]!)) return null
  const settings: Record<string, string> = {}
  for (const [, key, quoted, bare] of match[2]!.matchAll(/([\w-]+)=(?:"([^"]*)"|([^\s"]+))/g)) {
    settings[key!] = quoted ?? bare!
  }
  return { kind: 'live', name: match[1] as Live['name'], settings }
}
