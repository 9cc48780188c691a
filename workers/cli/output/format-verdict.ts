/** Formats the status, the requirements, and the progress of any judge's verdict. */
import type { VerdictRequirement, VerdictStatus } from '../../../app/judge/verdict.ts'
import { countRequirements, deriveProgressVerdict } from '../../../app/judge/verdict.ts'
import type { JudgeProgress } from '../../../app/model/protocol/task-types.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import { formatText } from './format-text.ts'
import type { Terminal } from './terminal.ts'

const statuses = {
  passed: { color: 'green', mark: '✓', label: 'passed' },
  failed: { color: 'red', mark: '✗', label: 'failed' },
  inconclusive: { color: 'yellow', mark: '○', label: 'no verdict' },
  checking: { color: 'dim', mark: '…', label: 'checking' },
} as const

const states = {
  met: { color: 'green', mark: '✓' },
  failed: { color: 'red', mark: '✗' },
  held: { color: 'dim', mark: '·' },
  untested: { color: 'yellow', mark: '–' },
} as const

export function formatStatus(terminal: Terminal, status: VerdictStatus, text?: string): string {
  const { color, mark, label } = statuses[status]
  return terminal.style(color, `${mark} ${text ?? label}`)
}

/** A reason can have several lines. */
export function formatRequirement(terminal: Terminal, item: VerdictRequirement): string[] {
  const { text, state, reason } = item
  const { color, mark } = states[state]
  const isUnexplained = state === 'untested' && reason === undefined
  const suffix = state === 'held' ? ' (held so far)' : isUnexplained ? ' (not tested)' : ''
  const [first, ...rest] = formatText(terminal, '    ', text + suffix)
  const explanation = reason && (state === 'untested' ? `Not tested. ${reason}` : reason)
  return [
    `  ${terminal.style(color, mark)} ${first!.trimStart()}`,
    ...rest,
    ...(explanation ? formatText(terminal, '      ', explanation) : []),
  ]
}

/** `activity` is what the command does, as in `Grading tidy-outbox`. */
export function formatProgress(activity: string, progress: JudgeProgress | null): string {
  const { remainingRuns, requirements, currentRun } = deriveProgressVerdict(progress)
  const { held } = countRequirements(requirements)
  const facts = [
    remainingRuns > 0 && `at least ${pluralize(remainingRuns, 'run')} left`,
    held > 0 && `${pluralize(held, 'requirement')} held so far`,
    currentRun,
  ]
  return `${activity} … ${facts.filter(Boolean).join(' · ')}`.trimEnd()
}
