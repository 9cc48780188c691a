/** Describes a failure in Markdown, for a question to a colleague or an assistant. */
import type { Story } from '../../model/protocol/story-types.ts'
import type { PrintedOutput } from '../../model/trace/printed-output.ts'
import { formatTime } from '../../model/trace/text/format-value.ts'
import { formatStory } from './format-story.ts'

export interface FailureReport {
  readonly title: string
  /** Markdown. It is empty if the learner has edited a lab without a task. */
  readonly task: string
  /** A unified diff from the code that the learner was given, if there is such code. */
  readonly patch?: string
  /** What did not hold, what was observed, and under which conditions. */
  readonly findings: readonly string[]
  readonly story: Story | null
  readonly output: PrintedOutput | null
}

/** The fence is longer than any in the text, so that the text stays text. */
function fence(language: string, text: string): string {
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

export function formatFailureMarkdown(report: FailureReport): string {
  const { title, task, patch, findings, story, output } = report
  const sections = {
    Task: task,
    'My change': patch !== undefined && (fence('diff', patch) || 'I have not changed the code.'),
    Failure: fence('text', findings.join('\n')),
    History: story && fence('text', formatStory(story).join('\n')),
    Output: output && fence('text', formatOutput(output)),
  }
  const parts = Object.entries(sections).flatMap(([name, text]) =>
    text ? `## ${name}\n\n${text}` : [],
  )
  return `${[`# ${title}`, ...parts].join('\n\n')}\n`
}
