/** Formats a story as text for the command line. */
import type { Story, StoryCurve, StoryNote, StoryRow } from '../../model/protocol/story-types.ts'
import { formatMeasurement } from '../../model/trace/text/format-measurement.ts'
import { formatTime, pluralize } from '../../model/trace/text/format-value.ts'

const noteTexts: Readonly<Record<StoryNote['kind'], string>> = {
  crash: '{value} crashes.',
  pause: '{value} is paused.',
  slow: '{value} slows down.',
  partition: 'The link {value} is cut.',
  skew: 'The clock of {value} changes.',
  drop: 'The message {value} is lost.',
  delay: 'A fault delays it ({value}).',
  hold: 'A fault delays the commit by {value}, so the transaction stays open.',
  held: 'A fault holds it for {value}.',
  duplicate: 'The message {value} is duplicated.',
  back: 'It recovers at {value}.',
  restart: '{value} restarts with empty memory.',
  launch: '{value} is starting.',
  drain: '{value} gets no new work.',
  stop: '{value} stops.',
  took: 'It takes {value}.',
  queued: 'It is queued for {value}.',
  behind: 'Ahead of it: {value}.',
  lock: 'It waits for {value}.',
  sleep: 'It waits for {value}.',
  timer: 'It sets a timer for {value}.',
  work: 'It needs {value} of CPU time.',
  unanswered: 'No response arrives.',
  late: 'The handler still finishes at {value}.',
  arrives: 'It still arrives at {value}.',
  interval: 'It runs about every {value}.',
  retry: 'This retry starts {value} after the failure.',
  overlap: 'It overlaps the request from {value}.',
  overwrites:
    'It overwrites {value}, which another request committed after this one had read the row.',
  redelivery: 'This is delivery {value}.',
  matched: 'The program’s steps are linked to this request only by the value {value}.',
  discarded: 'The message is lost, because the socket has no listener.',
  undelivered: 'No consumer receives it.',
  uncommitted: 'It is never committed.',
  repeats: 'It is one of {value} similar steps.',
  counted: 'Count: {value}.',
  threw: 'The error is not caught.',
  harm: 'The requirement fails here.',
  end: 'The run ends, and the requirement is not met.',
  missing: 'A row is missing from {value}.',
}

const measureTitles: Readonly<Record<Exclude<StoryCurve['measure'], 'declared'>, string>> = {
  latency: 'latency',
  failures: 'Failed requests',

  delay: 'Time per request',
}

/** Returns the range of a curve's vertical axis, and the texts of its limit and its value. */
export function describeCurve({ points, limit, unit, bound, summary, isTotal }: StoryCurve) {
  const values = points.map(({ value }) => value)
  const all = [0, limit ?? 0, summary?.value ?? 0, ...values]
  const worst = bound === 'minimum' ? Math.min(...values) : Math.max(...values)
  const value = summary?.value ?? (isTotal ? values.at(-1)! : worst)
  // A message can round a latency up, so 210.3 ms must not appear as 210 ms next to its 211 ms.
  const hasDecimal = summary && unit === 'ms' && value >= 100 && Math.abs(value - (limit ?? 0)) >= 1
  const text = hasDecimal
    ? `${Number(value.toFixed(1))} ms`
    : formatMeasurement(value, unit, limit ?? value)
  return {
    bottom: Math.min(...all),
    top: Math.max(...all) || 1,
    value,
    valueText: `${summary?.label ?? ''} ${text}`.trim(),
    limitText: limit === null ? '' : formatMeasurement(limit, unit, value),
  }
}

export const toActivityLetter = (activity: number): string => String.fromCharCode(64 + activity)

/** Returns the letter that tells the requests of a history apart, or '' if it has only one. */
export function getActivityLetter(story: Story, activity: number): string {
  return activity > 0 && hasActivityLetters(story) ? toActivityLetter(activity) : ''
}

export const hasActivityLetters = ({ rows }: Story): boolean =>
  rows.some(({ activity }) => activity > 1)

const curveLines = 6
const curveColumns = 48

function formatCurve(curve: StoryCurve): string[] {
  const { measure, percentile, of, unit, limit, shape, summary, points } = curve
  const { bottom, top, valueText, limitText } = describeCurve(curve)
  const getLevel = (value: number) =>
    Math.round(((value - bottom) / (top - bottom)) * (curveLines - 1))
  const spanMs = points.at(-1)!.atMs - points[0]!.atMs || 1
  const columns = points.map(({ atMs }) =>
    Math.round(((atMs - points[0]!.atMs) / spanMs) * (curveColumns - 1)),
  )
  const lines = Array.from({ length: curveLines }, (_, level) => {
    const isLimit = limit !== null && getLevel(limit) === level
    const marks = Array<string>(curveColumns).fill(isLimit ? '╌' : ' ')
    for (const [at, column] of columns.entries()) {
      const end = Math.max(column + 1, shape === 'dots' ? 0 : (columns[at + 1] ?? 0))
      if (getLevel(points[at]!.value) === level) marks.fill('•', column, end)
    }
    const scale =
      level === curveLines - 1
        ? formatMeasurement(top, unit, limit ?? top)
        : level === 0
          ? formatMeasurement(bottom)
          : ''
    const labels = [
      summary && getLevel(summary.value) === level && valueText,
      isLimit && `limit ${limitText}`,
    ]
    return `${scale.padStart(10)} │${marks.join('')} ${labels.filter(Boolean).join(', ')}`.trimEnd()
  })
  const [from, to] = [points[0]!, points.at(-1)!].map(({ atMs }) => formatTime(atMs * 1_000))
  return [
    measure === 'declared'
      ? of
      : `${percentile ? `P${percentile} ` : ''}${measureTitles[measure]}: ${of}`,
    ...lines.reverse(),
    `${' '.repeat(12)}${from}${to!.padStart(curveColumns - from!.length)}`,
  ]
}

function describeRow({
  kind,
  path,
  label,
  detail,
  result,
  commits,
  notes,
  location,
}: StoryRow): string {
  const parts = [
    path.length > 0 && kind !== 'fault' && `${path.join(' → ')}:`,
    label,
    detail || (commits.length > 0 && 'commit'),
    result && `⇒ ${result}`,
    notes.length > 0 && label + detail + commits.join() !== '' && '·',
    ...notes.map((note) => noteTexts[note.kind].replace('{value}', () => note.value)),
    location && `(${location.file}:${location.line})`,
  ]
  return parts.filter(Boolean).join(' ')
}

export const describeRowWithCommits = (row: StoryRow): string[] => [
  describeRow(row),
  ...row.commits.map((text) => `committed: ${text}`),
]

/** `wrap` breaks a text into lines that fit after an indentation. */
export function formatStory(
  story: Story,
  wrap: (text: string, indent: number) => string[] = (text) => [text],
): string[] {
  const { rows, curve, subject, omittedCount } = story
  if (rows.length === 0) return []
  const lines = rows.flatMap((row) => {
    const sign = /fault|harm/.test(row.kind) ? '✗' : getActivityLetter(story, row.activity)
    const head = `${formatTime(row.atMs * 1_000).padStart(10)} ${sign.padEnd(1)} `
    return describeRowWithCommits(row)
      .flatMap((text) => wrap(text, head.length))
      .map((line, at) => (at === 0 ? head : ' '.repeat(head.length + 2)) + line)
  })
  const title = subject ? `History of ${subject}` : curve ? 'An example' : 'History'
  return [
    ...(curve ? formatCurve(curve) : []),
    title,
    ...lines,
    ...(omittedCount > 0 ? [`${' '.repeat(13)}Not shown: ${pluralize(omittedCount, 'step')}`] : []),
  ]
}
