import { Fragment, type ReactNode } from 'react'
import type { LiveMarkdownBlock } from '../../app/note/lesson-run-tracker.ts'
import type { MarkdownInline } from '../../app/note/markdown-inline-types.ts'
import type {
  MarkdownBlock,
  ParsedPredictionQuestion,
} from '../../app/note/parse-markdown-blocks.ts'
import type { EventLink } from '../../app/note/resolve-event-link.ts'
import { createLazyComponent } from '../controls/lazy-component.tsx'
import { WithTooltip } from '../controls/Tooltip.tsx'
import { t } from '../i18n/translate.ts'

/** Diagrams load separately, because their layout library would add 50 kB to the first bundle. */
export const LazyDiagram = createLazyComponent(
  async () => (await import('./Diagram.tsx')).MermaidDiagram,
)

/** The lab-specific data and renderers that lesson text needs. */
export interface LessonContext {
  /** Maps each glossary term to its plain-text definition. */
  readonly meanings: ReadonlyMap<string, string>
  onFootnote(number: number): void
  /** Renders a number link, such as `[21](=stillOut)`. */
  number(part: MarkdownInline & { kind: 'number' }): ReactNode
  /** Renders an event link, such as `[killed](@crash:order)`, around its text. */
  instant(at: EventLink, children: ReactNode): ReactNode
  /** Renders a prediction question. */
  question(question: ParsedPredictionQuestion, world: LessonContext): ReactNode
  /** Renders a directive, such as `{run …}`. */
  live(block: LiveMarkdownBlock, moment: number | undefined): ReactNode
  /** The footnotes that exist in the code. Any other footnote is rendered as plain text. */
  readonly footnotes: ReadonlySet<number>
  /** Maps each block that controls the simulation view to its moment index. */
  readonly moments: ReadonlyMap<MarkdownBlock, number>
}

/** The context for text that belongs to no lab and therefore has no code or runs. */
export const emptyLessonContext: LessonContext = {
  meanings: new Map(),
  footnotes: new Set(),
  moments: new Map(),
  onFootnote: () => {},
  number: ({ text }) => text,
  instant: (_at, children) => children,
  question: (question, world) => <StaticPredictionQuestion question={question} world={world} />,
  live: () => null,
}

/** Renders a question that no run can decide as an ordinary block quote. */
export function StaticPredictionQuestion({
  question,
  world,
}: {
  question: ParsedPredictionQuestion
  world: LessonContext
}) {
  return (
    <blockquote>
      <MarkdownBlocks blocks={question.asked} world={world} />
      <ol>
        {question.answers.map(({ inside }, index) => (
          <li key={index}>
            <InlineMarkdown inside={inside} world={world} />
          </li>
        ))}
      </ol>
    </blockquote>
  )
}

/** Renders Markdown blocks. Raw HTML in the source is never passed through. */
export function MarkdownBlocks({
  blocks,
  world,
}: {
  blocks: readonly MarkdownBlock[]
  world: LessonContext
}) {
  return blocks.map((block, index) => <Fragment key={index}>{renderBlock(block, world)}</Fragment>)
}

function renderBlock(block: MarkdownBlock, world: LessonContext): ReactNode {
  switch (block.kind) {
    case 'heading': {
      // The pane's title is the only h1.
      const Heading = block.level <= 2 ? 'h2' : 'h3'
      return (
        <Heading id={`note-${block.id}`}>
          <InlineMarkdown inside={block.inside} world={world} />
        </Heading>
      )
    }
    case 'paragraph':
      return (
        <p data-moment={world.moments.get(block)}>
          <InlineMarkdown inside={block.inside} world={world} />
        </p>
      )
    case 'code':
      return block.language === 'mermaid' ? (
        <LazyDiagram source={block.text} />
      ) : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
        <pre tabIndex={0}>
          <code>{block.text}</code>
        </pre>
      )
    case 'list': {
      const items = block.items.map((item, index) => (
        <li key={index}>
          <MarkdownBlocks blocks={item} world={world} />
        </li>
      ))
      return block.ordered ? <ol start={block.start}>{items}</ol> : <ul>{items}</ul>
    }
    case 'quote':
      return (
        <blockquote>
          <MarkdownBlocks blocks={block.blocks} world={world} />
        </blockquote>
      )
    case 'question':
      return world.question(block, world)
    case 'table':
      return <Table block={block} world={world} />
    case 'rule':
      return <hr />
    case 'live':
      return world.live(block, world.moments.get(block))
  }
}

function Table({
  block,
  world,
}: {
  block: MarkdownBlock & { kind: 'table' }
  world: LessonContext
}) {
  const renderCells = (row: readonly (readonly MarkdownInline[])[], Cell: 'th' | 'td') =>
    row.map((inside, index) => (
      <Cell key={index}>
        <InlineMarkdown inside={inside} world={world} />
      </Cell>
    ))
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section className="prose-table" tabIndex={0} aria-label={t('note.table')}>
      <table>
        <thead>
          <tr>{renderCells(block.head, 'th')}</tr>
        </thead>
        <tbody>
          {block.rows.map((row, index) => (
            <tr key={index}>{renderCells(row, 'td')}</tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

/** Renders inline Markdown. */
export function InlineMarkdown({
  inside,
  world,
}: {
  inside: readonly MarkdownInline[]
  world: LessonContext
}) {
  return inside.map((part, index) => <Fragment key={index}>{renderInline(part, world)}</Fragment>)
}

function renderInline(part: MarkdownInline, world: LessonContext): ReactNode {
  switch (part.kind) {
    case 'text':
      return part.text
    case 'strong':
      return (
        <strong>
          <InlineMarkdown inside={part.inside} world={world} />
        </strong>
      )
    case 'emphasis':
      return (
        <em>
          <InlineMarkdown inside={part.inside} world={world} />
        </em>
      )
    case 'struck':
      return (
        <s>
          <InlineMarkdown inside={part.inside} world={world} />
        </s>
      )
    case 'code':
      return <code>{part.text}</code>
    case 'link':
      return (
        <a
          href={part.href}
          {...(part.href.startsWith('#') ? {} : { target: '_blank', rel: 'noreferrer' })}
        >
          <InlineMarkdown inside={part.inside} world={world} />
        </a>
      )
    case 'number':
      return world.number(part)
    case 'instant':
      return world.instant(part.at, <InlineMarkdown inside={part.inside} world={world} />)
    case 'footnote':
      return <Footnote number={part.number} world={world} />
    case 'term':
      return (
        <WithTooltip label={world.meanings.get(part.term) ?? part.term}>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: focus opens a tooltip */}
          <dfn tabIndex={0}>{part.text}</dfn>
        </WithTooltip>
      )
    case 'break':
      return <br />
  }
}

function Footnote({ number, world }: { number: number; world: LessonContext }) {
  if (!world.footnotes.has(number)) return `[${number}]`
  return (
    <button
      type="button"
      className="footnote num"
      data-footnote={number}
      aria-label={t('note.footnoteShowItIn', { number })}
      onClick={() => world.onFootnote(number)}
    >
      [{number}]
    </button>
  )
}
