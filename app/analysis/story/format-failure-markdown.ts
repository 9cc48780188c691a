/** Describes a failure in Markdown, for a question to a colleague or an assistant. */
import type { Story } from '../../model/protocol/story-types.ts'
import type { PrintedOutput } from '../../model/trace/printed-output.ts'
import { formatTime } from '../../model/trace/text/format-value.ts'
import { formatStory } from './format-story.ts'

export interface RunEvidence {
  readonly story: Story | null
  readonly output: PrintedOutput | null
}

export interface FailureReport extends RunEvidence {
  readonly title: string
  /** Markdown. It is empty if the learner has edited a lab without a task. */
  readonly task: string
  /** A unified diff from the code that the learner was given, if there is such code. */
  readonly patch?: string
  /** What did not hold, what was observed, and under which conditions. */
  readonly findings: readonly string[]
}

/** The fence is longer than any in the text, so that the text stays text. */
export function fenceText(language: string, text: string): string {
  if (text.trim() === '') return ''
  const longest = (text.match(/`+/g) ?? []).reduce((max, { length }) => Math.max(max, length), 2)
  const marks = '`'.repeat(longest + 1)
  return `${marks}${language}\n${text.trimEnd()}\n${marks}`
}

function formatOutput({ lines, count }: PrintedOutput): string {
  const printed = lines.map(
    ({ atMs, file, line, text }) => `${formatTime(atMs * 1_000)} ${file}:${line} ${text}`,
  )
  const omitted = count > lines.length ? [`(${lines.length} of ${count} lines)`] : []
  return [...printed, ...omitted].join('\n')
}

/** Markdown by heading. A part without text is omitted. */
type HeadedParts = Readonly<Record<string, string | false | null>>

export const formatHeadedParts = (parts: HeadedParts): string[] =>
  Object.entries(parts).flatMap(([heading, text]) => (text ? `## ${heading}\n\n${text}` : []))

export const formatEvidence = ({ story, output }: RunEvidence): HeadedParts => ({
  History: story && fenceText('text', formatStory(story).join('\n')),
  Output: output && fenceText('text', formatOutput(output)),
})

export function formatFailureMarkdown(report: FailureReport): string {
  const { title, task, patch, findings } = report
  const parts = formatHeadedParts({
    Task: task,
    'My change':
      patch !== undefined && (fenceText('diff', patch) || 'I have not changed the code.'),
    Failure: fenceText('text', findings.join('\n')),
    ...formatEvidence(report),
  })
  return `${[`# ${title}`, ...parts].join('\n\n')}\n`
}
