/**
 * Parses lesson Markdown into a tree that includes live blocks and footnotes. Raw HTML becomes
 * text.
 */
import { lexer, type Token, type Tokens } from 'marked'
import { TermFinder } from './glossary-terms.ts'
import type { Inline } from './inline-types.ts'
import { slugOf } from './link-syntax.ts'
import { inlinesFrom, plainly, type Reader } from './parse-inline.ts'
import type { EventLink } from './resolve-instant.ts'
import { type Live, Story } from './run-context.ts'

export type Block =
  | ({ readonly kind: 'heading'; readonly level: number; readonly id: string } & InlineContainer)
  | ({ readonly kind: 'paragraph' } & InlineContainer)
  | { readonly kind: 'code'; readonly language: string; readonly text: string }
  | {
      readonly kind: 'list'
      readonly ordered: boolean
      readonly start: number
      readonly items: readonly (readonly Block[])[]
    }
  | { readonly kind: 'quote'; readonly blocks: readonly Block[] }
  /** A block quote that ends with two to four numbered answers. */
  | ({ readonly kind: 'question' } & Question)
  | {
      readonly kind: 'table'
      readonly head: readonly (readonly Inline[])[]
      readonly rows: readonly (readonly (readonly Inline[])[])[]
    }
  | { readonly kind: 'rule' }
  | Live
/** A prediction question. The run determines which answer is correct. */
export interface Question {
  readonly asked: readonly Block[]
  readonly answers: readonly Answer[]
}
/** The correct answer links to an event that occurs in the run. */
export interface Answer {
  readonly inside: readonly Inline[]
  readonly at: EventLink | null
}
interface InlineContainer {
  readonly inside: readonly Inline[]
}

/** Parses Markdown and marks the first occurrence of each glossary term in `terms`. */
export function parseBlocks(markdown: string, terms: readonly string[] = []): Block[] {
  return convertBlocks(lexer(markdown), { terms: new TermFinder(terms), story: new Story() })
}

export interface CardText {
  readonly question: readonly Inline[]
  readonly answer: readonly Block[]
}

/**
 * Parses a card as a single paragraph, so that the answer's links use the question's run and
 * continue from the question's last event.
 */
export function parseCard({ question, answer }: { question: string; answer: string }): CardText {
  const context = { terms: new TermFinder([]), story: new Story() }
  const heading = lexer(`## ${question}`)[0] as Tokens.Heading
  const rest = lexer(answer)
  return context.story.paragraph([heading, ...rest], () => ({
    question: inlinesFrom(heading.tokens, context),
    answer: convertBlocks(rest, context),
  }))
}

/**
 * Splits off the section with the given heading ID. The section is empty if there is no such
 * heading.
 */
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

/** Parses one line of Markdown, such as a title, a table cell, or a task. */
export function parseInline(markdown: string): readonly Inline[] {
  const [first] = parseBlocks(markdown)
  return first && 'inside' in first ? first.inside : [{ kind: 'text', text: markdown }]
}

function convertBlocks(tokens: readonly Token[], context: Reader): Block[] {
  return tokens.flatMap((token) => convertBlock(token, context))
}

function convertBlock(token: Token, context: Reader): Block[] {
  switch (token.type) {
    case 'heading': {
      const heading = token as Tokens.Heading
      const inside = context.story.paragraph(heading.tokens, () =>
        inlinesFrom(heading.tokens, plainly(context)),
      )
      return [{ kind: 'heading', level: heading.depth, id: slugOf(heading.text), inside }]
    }
    case 'paragraph':
    case 'text':
      return convertParagraph(token as Tokens.Paragraph, context)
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
          items: items.map((item) => convertBlocks(item.tokens, context)),
        },
      ]
    }
    case 'blockquote':
      return [convertQuote(token as Tokens.Blockquote, context)]
    case 'table':
      return [convertTable(token as Tokens.Table, context)]
    case 'hr':
      return [{ kind: 'rule' }]
    case 'html':
      return convertParagraph(createTextParagraph(token.raw), context)
    default:
      return []
  }
}

function convertQuote({ tokens }: Tokens.Blockquote, context: Reader): Block {
  return context.story.paragraph(tokens, () => {
    const end = tokens.findLastIndex(({ type }) => type !== 'space')
    const list = tokens[end] as Tokens.List | undefined
    const isQuestion = list?.type === 'list' && list.ordered && isAnswerList(list.items)
    if (!isQuestion) return { kind: 'quote', blocks: convertBlocks(tokens, context) }
    const asked = convertBlocks(tokens.slice(0, end), context)
    const answers = list.items.map((item) =>
      context.story.branch(() => convertAnswer(item, context)),
    )
    return { kind: 'question', asked, answers }
  })
}

/** A question has two to four answers, each of which is one line of text. */
function isAnswerList(items: readonly Tokens.ListItem[]): boolean {
  const isLine = ({ tokens }: Tokens.ListItem) => tokens.length === 1 && tokens[0]!.type === 'text'
  return items.length >= 2 && items.length <= 4 && items.every(isLine)
}

function convertAnswer({ tokens }: Tokens.ListItem, context: Reader): Answer {
  const inside = inlinesFrom(tokens, plainly(context))
  return { inside, at: findFirstEventLink(inside) }
}

function findFirstEventLink(inside: readonly Inline[]): EventLink | null {
  for (const part of inside) {
    const at =
      part.kind === 'instant' ? part.at : 'inside' in part ? findFirstEventLink(part.inside) : null
    if (at !== null) return at
  }
  return null
}

/** Each row is treated as a paragraph. */
function convertTable({ header, rows }: Tokens.Table, context: Reader): Block {
  const convertRow = (row: readonly Tokens.TableCell[]) =>
    context.story.paragraph(
      row.flatMap(({ tokens }) => tokens),
      () => row.map(({ tokens }) => inlinesFrom(tokens, context)),
    )
  return { kind: 'table', head: convertRow(header), rows: rows.map(convertRow) }
}

function createTextParagraph(text: string): Tokens.Paragraph {
  const token: Tokens.Text = { type: 'text', raw: text, text, escaped: false }
  return { type: 'paragraph', raw: text, text, tokens: [token] }
}

/** Parses a paragraph, splitting it at any line that is a live block. */
function convertParagraph(token: Tokens.Paragraph, context: Reader): Block[] {
  const lines = token.raw.trim().split('\n')
  if (!lines.some((line) => liveFrom(line) !== null)) {
    const tokens = token.tokens ?? createTextParagraph(token.text).tokens
    const inside = context.story.paragraph(tokens, () => inlinesFrom(tokens, context))
    return [{ kind: 'paragraph', inside }]
  }
  const blocks: Block[] = []
  let text: string[] = []
  const flushText = () => {
    if (text.length > 0) blocks.push(...convertBlocks(lexer(text.join('\n')), context))
    text = []
  }
  for (const line of lines) {
    const live = liveFrom(line)
    if (live === null) text.push(line)
    else {
      flushText()
      const at = context.story.live(live.name, live.settings)
      blocks.push({ ...live, at })
    }
  }
  flushText()
  return blocks
}

const liveNames: ReadonlySet<string> = new Set(['run', 'topology', 'sequence', 'table'])

/** Returns null unless the entire line is a live block. */
export function liveFrom(line: string): Omit<Live, 'at'> | null {
  const match = /^\{(\w+)((?:\s+[\w-]+=(?:"[^"]*"|[^\s"]+))*)\s*\}$/.exec(line.trim())
  if (!match || !liveNames.has(match[1]!)) return null
  const settings: Record<string, string> = {}
  for (const [, key, quoted, bare] of match[2]!.matchAll(/([\w-]+)=(?:"([^"]*)"|([^\s"]+))/g)) {
    settings[key!] = quoted ?? bare!
  }
  return { kind: 'live', name: match[1] as Live['name'], settings }
}
