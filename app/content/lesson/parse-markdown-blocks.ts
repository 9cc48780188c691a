/**
 * Parses lesson Markdown into a tree that includes live blocks and footnotes. Raw HTML becomes
 * text.
 */
import { lexer, Marked, type Token, type Tokens } from 'marked'
import { idMarkerPattern } from '../../model/lab/id-marker.ts'
import { slugify } from '../../model/lab/slugify.ts'
import { type CodeExcerptSettings, parseCodeExcerptSettings } from './code-excerpts.ts'
import { parseEditBlock, type SuggestedEdit } from './edit-blocks.ts'
import { GlossaryTermFinder } from './glossary-terms.ts'
import { LessonRunTracker, type LiveMarkdownBlock } from './lesson-run-tracker.ts'
import type { MarkdownInline } from './markdown-inline-types.ts'
import {
  convertInlineTokens,
  inlinesToPlainText,
  type MarkdownParseContext,
  withoutGlossaryTerms,
} from './parse-markdown-inline.ts'
import type { EventLink } from './resolve-event-link.ts'

export type MarkdownBlock =
  | ({ readonly kind: 'heading'; readonly level: number; readonly id: string } & InlineContainer)
  | ({ readonly kind: 'paragraph' } & InlineContainer)
  | {
      readonly kind: 'code'
      readonly language: string
      readonly text: string
      /** Present if the block quotes the lab's code. */
      readonly excerpt?: CodeExcerptSettings
      /** Present if an `edit` block follows the excerpt. */
      readonly suggestion?: SuggestedEdit
    }
  | {
      readonly kind: 'list'
      readonly ordered: boolean
      readonly start: number
      readonly items: readonly (readonly MarkdownBlock[])[]
    }
  | { readonly kind: 'quote'; readonly blocks: readonly MarkdownBlock[] }
  /** A block quote that ends with two to four numbered answers. */
  | ({ readonly kind: 'question' } & ParsedPredictionQuestion)
  | {
      readonly kind: 'table'
      readonly head: readonly (readonly MarkdownInline[])[]
      readonly rows: readonly (readonly (readonly MarkdownInline[])[])[]
    }
  | { readonly kind: 'rule' }
  | LiveMarkdownBlock
/** A prediction question. The run determines which answer is correct. */
export interface ParsedPredictionQuestion {
  /** The stable ID from the prompt's `{#id}` marker, if there is one. */
  readonly id?: string
  /** True if the prompt has a `{fixed-order}` marker, which prevents shuffling. */
  readonly isOrderFixed?: boolean
  readonly prompt: readonly MarkdownBlock[]
  readonly answers: readonly ParsedPredictionAnswer[]
}
/** The correct answer links to an event that occurs in the run. */
export interface ParsedPredictionAnswer {
  readonly children: readonly MarkdownInline[]
  readonly at: EventLink | null
  /** Explains why the answer is correct or wrong. It is the list item nested below the answer. */
  readonly feedback?: readonly MarkdownInline[]
}
interface InlineContainer {
  readonly children: readonly MarkdownInline[]
}

/** Parses Markdown and marks the first occurrence of each glossary term in `terms`. */
export function parseMarkdownBlocks(
  markdown: string,
  terms: readonly string[] = [],
): MarkdownBlock[] {
  return convertBlocks(lexer(markdown), {
    terms: new GlossaryTermFinder(terms),
    runTracker: new LessonRunTracker(),
  })
}

export interface ParsedCardMarkdown {
  readonly question: readonly MarkdownInline[]
  readonly answer: readonly MarkdownBlock[]
}

/**
 * Learners write `count(*)`, `t.*`, and `2*3*4` without backticks, so on a card, an asterisk opens
 * an emphasis only at the start of a word.
 */
const cardMarkdown = new Marked({
  tokenizer: {
    emStrong(source, _, previous = '') {
      const isInCode = /[\p{L}\p{N}).*]/u.test(previous) || /^\*+[),]/.test(source)
      // False passes the source to the standard tokenizer.
      return source.startsWith('*') && isInCode ? undefined : false
    },
  },
})

/**
 * Parses a card as a single paragraph, so that the answer's links use the question's run and
 * continue from the question's last event.
 */
export function parseCardMarkdown({
  question,
  answer,
}: {
  question: string
  answer: string
}): ParsedCardMarkdown {
  const runTracker = new LessonRunTracker()
  const context = { terms: new GlossaryTermFinder([]), runTracker, isCard: true }
  const heading = cardMarkdown.lexer(`## ${question}`)[0] as Tokens.Heading
  const rest = cardMarkdown.lexer(answer)
  return context.runTracker.paragraph([heading, ...rest], () => ({
    question: convertInlineTokens(heading.tokens, context),
    answer: convertBlocks(rest, context),
  }))
}

/** Returns the question of a card as plain text. */
export const formatCardQuestion = ({ question }: { question: string }): string =>
  inlinesToPlainText(parseCardMarkdown({ question, answer: '' }).question)

/**
 * Splits off the section with the given heading ID. The section is empty if there is no such
 * heading.
 */
export function extractMarkdownSection(
  blocks: readonly MarkdownBlock[],
  id: string,
): [others: readonly MarkdownBlock[], section: readonly MarkdownBlock[]] {
  const start = blocks.findIndex((block) => block.kind === 'heading' && block.id === id)
  if (start < 0) return [blocks, []]
  const { level } = blocks[start] as MarkdownBlock & { kind: 'heading' }
  const length = blocks
    .slice(start + 1)
    .findIndex((block) => block.kind === 'heading' && block.level <= level)
  const end = length < 0 ? blocks.length : start + 1 + length
  return [[...blocks.slice(0, start), ...blocks.slice(end)], blocks.slice(start, end)]
}

/** Parses one line of Markdown, such as a title, a table cell, or a task. */
export function parseInlineMarkdown(markdown: string): readonly MarkdownInline[] {
  const [first] = parseMarkdownBlocks(markdown)
  return first && 'children' in first ? first.children : [{ kind: 'text', text: markdown }]
}

function convertBlocks(tokens: readonly Token[], context: MarkdownParseContext): MarkdownBlock[] {
  const blocks: MarkdownBlock[] = []
  for (const token of tokens) {
    const previous = blocks.at(-1)
    const suggestion = convertEditBlock(token)
    if (suggestion && previous?.kind === 'code' && previous.excerpt)
      blocks[blocks.length - 1] = { ...previous, suggestion }
    else blocks.push(...convertBlock(token, context))
  }
  return blocks
}

/** An invalid `edit` block remains a code block, so that its author sees it. */
function convertEditBlock(token: Token): SuggestedEdit | null {
  if (token.type !== 'code' || !token.lang?.startsWith('edit ')) return null
  const edit = parseEditBlock(token.raw.split('\n')[0]!, token.text)
  return typeof edit === 'string' ? null : edit
}

function convertBlock(token: Token, context: MarkdownParseContext): MarkdownBlock[] {
  switch (token.type) {
    case 'heading': {
      const heading = token as Tokens.Heading
      const inlines = context.runTracker.paragraph(heading.tokens, () =>
        convertInlineTokens(heading.tokens, withoutGlossaryTerms(context)),
      )
      return [
        { kind: 'heading', level: heading.depth, id: slugify(heading.text), children: inlines },
      ]
    }
    case 'paragraph':
    case 'text':
      return convertParagraph(token as Tokens.Paragraph, context)
    case 'code': {
      const { lang = '', text, raw } = token as Tokens.Code
      // `lang` has lost its backslashes, which the settings can contain.
      const excerpt = lang === '' ? null : parseCodeExcerptSettings(raw.split('\n')[0]!)
      if (excerpt === null) return [{ kind: 'code', language: lang, text }]
      return [{ kind: 'code', language: lang.split(/\s/)[0]!, text, excerpt }]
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

function convertQuote({ tokens }: Tokens.Blockquote, context: MarkdownParseContext): MarkdownBlock {
  return context.runTracker.paragraph(tokens, () => {
    const end = tokens.findLastIndex(({ type }) => type !== 'space')
    const list = tokens[end] as Tokens.List | undefined
    const isQuestion = list?.type === 'list' && list.ordered && isAnswerList(list.items)
    if (!isQuestion) return { kind: 'quote', blocks: convertBlocks(tokens, context) }
    const markers = extractMarkers(tokens.slice(0, end))
    const prompt = convertBlocks(tokens.slice(0, end), context)
    const answers = list.items.map((item) =>
      context.runTracker.branch(() => convertAnswer(item, context)),
    )
    return { kind: 'question', ...markers, prompt, answers }
  })
}

type PromptMarkers = Pick<ParsedPredictionQuestion, 'id' | 'isOrderFixed'>

/** Removes the markers from the tokens of a prompt, so that they never become text. */
function extractMarkers(tokens: readonly Token[]): PromptMarkers {
  let markers: PromptMarkers = {}
  for (const token of tokens) {
    if ('tokens' in token && token.tokens) markers = { ...markers, ...extractMarkers(token.tokens) }
    else if (token.type === 'text') {
      const { text } = token as Tokens.Text
      for (const [, id] of text.matchAll(idMarkerPattern)) markers = { ...markers, id }
      if (text.includes('{fixed-order}')) markers = { ...markers, isOrderFixed: true }
      token.text = text.replace(idMarkerPattern, '').replace(/(?<!\s)\s*\{fixed-order\}/g, '')
    }
  }
  return markers
}

/** A question has two to four answers. */
function isAnswerList(items: readonly Tokens.ListItem[]): boolean {
  return items.length >= 2 && items.length <= 4 && items.every((item) => splitAnswer(item) !== null)
}

/** Returns null unless the item is one line of text with at most one such item nested below it. */
function splitAnswer({ tokens }: Tokens.ListItem): { text: Token; feedback?: Token } | null {
  const [text, nested, ...others] = tokens
  if (text?.type !== 'text' || others.length > 0) return null
  if (nested === undefined) return { text }
  const items = nested.type === 'list' ? (nested as Tokens.List).items : []
  const feedback = items.length === 1 ? splitAnswer(items[0]!) : null
  return feedback === null || feedback.feedback ? null : { text, feedback: feedback.text }
}

function convertAnswer(
  item: Tokens.ListItem,
  context: MarkdownParseContext,
): ParsedPredictionAnswer {
  const { text, feedback } = splitAnswer(item)!
  const convert = (token: Token) => convertInlineTokens([token], withoutGlossaryTerms(context))
  const children = convert(text)
  return {
    children,
    at: findFirstEventLink(children),
    ...(feedback && { feedback: convert(feedback) }),
  }
}

function findFirstEventLink(inlines: readonly MarkdownInline[]): EventLink | null {
  for (const part of inlines) {
    const at =
      part.kind === 'instant'
        ? part.at
        : 'children' in part
          ? findFirstEventLink(part.children)
          : null
    if (at !== null) return at
  }
  return null
}

/** Each row is treated as a paragraph. */
function convertTable(
  { header, rows }: Tokens.Table,
  context: MarkdownParseContext,
): MarkdownBlock {
  const convertRow = (row: readonly Tokens.TableCell[]) =>
    context.runTracker.paragraph(
      row.flatMap(({ tokens }) => tokens),
      () => row.map(({ tokens }) => convertInlineTokens(tokens, context)),
    )
  return { kind: 'table', head: convertRow(header), rows: rows.map(convertRow) }
}

function createTextParagraph(text: string): Tokens.Paragraph {
  const token: Tokens.Text = { type: 'text', raw: text, text, escaped: false }
  return { type: 'paragraph', raw: text, text, tokens: [token] }
}

/** Parses a paragraph, splitting it at any line that is a live block. */
function convertParagraph(token: Tokens.Paragraph, context: MarkdownParseContext): MarkdownBlock[] {
  const lines = token.raw.trim().split('\n')
  if (!lines.some((line) => parseLiveBlock(line) !== null)) {
    const tokens = token.tokens ?? createTextParagraph(token.text).tokens
    const convert = () => convertInlineTokens(tokens, context)
    return [{ kind: 'paragraph', children: context.runTracker.paragraph(tokens, convert, true) }]
  }
  const blocks: MarkdownBlock[] = []
  let text: string[] = []
  const flushText = () => {
    if (text.length > 0) blocks.push(...convertBlocks(lexer(text.join('\n')), context))
    text = []
  }
  for (const line of lines) {
    const live = parseLiveBlock(line)
    if (live === null) text.push(line)
    else {
      flushText()
      const at = context.runTracker.createLiveBlockLink(live.name, live.settings)
      blocks.push({ ...live, at })
    }
  }
  flushText()
  return blocks
}

const liveNames: ReadonlySet<string> = new Set(['run', 'topology', 'sequence', 'table'])

/** Returns null unless the entire line is a live block. */
export function parseLiveBlock(line: string): Omit<LiveMarkdownBlock, 'at'> | null {
  const match = /^\{(\w+)((?:\s+[\w-]+=(?:"[^"]*"|[^\s"]+))*)\s*\}$/.exec(line.trim())
  if (!match || !liveNames.has(match[1]!)) return null
  const settings: Record<string, string> = {}
  for (const [, key, quoted, bare] of match[2]!.matchAll(
    /(?<![\w-])([\w-]+)=(?:"([^"]*)"|([^\s"]+))/g,
  )) {
    settings[key!] = quoted ?? bare!
  }
  return { kind: 'live', name: match[1] as LiveMarkdownBlock['name'], settings }
}
