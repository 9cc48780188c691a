import type { ReactNode, Ref } from 'react'
import { createNamePattern } from '../../../app/analysis/story/find-terms.ts'
import {
  getActivityLetter,
  hasActivityLetters,
  toActivityLetter,
} from '../../../app/analysis/story/format-story.ts'
import {
  countRaceColumns,
  type Story,
  type StoryRow,
  storyFaultKinds,
} from '../../../app/model/protocol/story-types.ts'
import { getServiceOfInstance } from '../../../app/model/trace/fault-target-names.ts'
import type { SourceLocation } from '../../../app/model/trace/source-lines.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { t } from '../../base/i18n/translate.ts'
import { getServiceColorByName } from '../../base/theme/colors.ts'
import { formatLockWait } from '../../workspace/current-run/lock-wait-text.ts'
import { placeMachines, placeRow } from './place-row.ts'

export interface HistoryProps {
  readonly story: Story
  readonly widthPx: number
  /** The lab's services, in the order of their colors. */
  readonly services: readonly string[]
  readonly onShowEvent: (event: number) => void
  readonly onShowCode: (location: SourceLocation) => void
}

const timePx = 88
const tierPx = 27
const tones = ['context', 'subject', 'other', 'third']
const harmfulNotes: readonly string[] = [...storyFaultKinds, 'threw', 'harm', 'end', 'missing']

const turningPoints: readonly string[] = [
  ...harmfulNotes.filter((note) => note !== 'missing'),
  'retry',
  'overlap',
  'redelivery',
  'undelivered',
  'discarded',
  'uncommitted',
]

export function History(props: HistoryProps & { title: string; harmRef: Ref<HTMLLIElement> }) {
  const { story, title, services, onShowEvent, onShowCode } = props
  const isNarrow = props.widthPx < 760
  const widthPx = Math.max(200, props.widthPx - timePx - (isNarrow ? 36 : 112))
  const raceColumns = countRaceColumns(story)
  const columnPx = widthPx / raceColumns
  const letters = Array.from({ length: raceColumns }, (_, at) => toActivityLetter(at + 1))
  const machines = raceColumns > 0 ? [] : story.machines
  const { getX, tiers, textPx } = placeMachines(story.machines, widthPx)
  const marks = listMarks(story)
  const columns = {
    gridTemplateColumns: [`${timePx}px`, `${widthPx}px`, 'minmax(0, 1fr)'].join(' '),
  }
  const isDown = (machine: string, at: number) =>
    story.rows
      .slice(0, at + 1)
      .some(
        ({ path, untilEvent = 0 }) => path[0] === machine && story.rows[at]!.event <= untilEvent,
      )
  return (
    <>
      <p className="story-title">
        {title}
        {hasActivityLetters(story) && <small>{t('story.letters')}</small>}
        {story.rows.some(({ commits }) => commits.length > 0) && (
          <small>
            <i /> {t('story.committed')}
          </small>
        )}
        {story.omittedCount > 0 && (
          <small>{t('story.omitted', { count: story.omittedCount })}</small>
        )}
      </p>
      <div
        className="story-machines"
        aria-hidden="true"
        style={{ height: (Math.max(0, ...(raceColumns > 0 ? [] : tiers)) + 1) * tierPx }}
      >
        {letters.map((letter, at) => (
          <strong key={letter} style={{ left: timePx + at * columnPx }}>
            {letter}
          </strong>
        ))}
        {machines.map((name, at) => (
          <b key={name} style={{ left: timePx + getX(name), height: tiers[at]! * tierPx }} />
        ))}
        {machines.map((name, at) => (
          <span key={name} style={{ left: timePx + getX(name), bottom: tiers[at]! * tierPx }}>
            <i
              style={{ background: getServiceColorByName(services, getServiceOfInstance(name)) }}
            />
            {name}
          </span>
        ))}
      </div>
      <ol className="story-rows" aria-label={title}>
        {story.rows.map((row, at) => {
          const { kind, event, activity, location } = row
          const time = formatTime(row.atMs * 1_000)
          const place = location && `${location.file}:${location.line}`
          return (
            <li
              key={`${kind}/${event}`}
              ref={kind === 'harm' ? props.harmRef : undefined}
              data-kind={kind}
              data-tone={tones[activity]}
              style={columns}
            >
              <button
                type="button"
                className="story-time"
                title={t('story.showEvent')}
                onClick={() => onShowEvent(event)}
              >
                {time} <b>{getActivityLetter(story, activity)}</b>
              </button>
              <div className="story-lanes">
                {machines.map((name) => (
                  <i key={name} data-down={isDown(name, at)} style={{ left: getX(name) }} />
                ))}
                {letters.map((letter, column) => (
                  <i key={letter} style={{ left: column * columnPx }} />
                ))}
                {raceColumns > 0 ? (
                  <RaceStep {...{ row, marks, columnPx }} />
                ) : (
                  <Step row={row} marks={marks} xs={row.path.map(getX)} textPx={textPx} />
                )}
              </div>
              {place && (
                <button
                  type="button"
                  className="story-code"
                  title={place}
                  aria-label={place}
                  onClick={() => onShowCode(location)}
                >
                  {!isNarrow && <span className="cut">{location.file.split('/').at(-1)}</span>}:
                  {location.line}
                </button>
              )}
            </li>
          )
        })}
      </ol>
    </>
  )
}

/** A key that most rows contain does not help to find the decisive ones. */
function listMarks({ names, values, subject, rows }: Story): string[] {
  const texts = rows.map(({ detail, result, commits }) => [detail, result, ...commits].join(' '))
  const isRare = (name: string) =>
    texts.filter((text) => createNamePattern(name).test(text)).length <=
    Math.max(2, rows.length / 3)
  return [
    ...names.filter((name) => name !== subject && !name.includes('#') && isRare(name)),
    ...values,
  ]
}

/** Highlights the values that the message mentions. */
export function highlightValues(text: string, marks: readonly string[]): ReactNode {
  if (marks.length === 0) return text
  const pattern = new RegExp(`(${marks.map((mark) => createNamePattern(mark).source).join('|')})`)
  let offset = 0
  return text.split(pattern).map((part, at) => {
    offset += part.length
    return at % 2 === 0 ? part : <mark key={offset}>{part}</mark>
  })
}

function Step(props: {
  row: StoryRow
  xs: readonly number[]
  textPx: number
  marks: readonly string[]
}) {
  const { row, xs, textPx, marks } = props
  const { kind, path, result, notes, isError } = row
  const { leftPx, rightPx, pill, label, detail } = placeRow(row, xs)
  const isArrow = xs.length > 1
  const isLost = isError && notes.some((note) => note.kind === 'drop')
  return (
    <div className="story-step" data-error={isLost || (isError && result === '')}>
      <span className="hidden-text">{path.join(' → ')}</span>
      {(isArrow ? xs.slice(0, -1) : xs).map((x) => (
        <i key={x} className={kind === 'fault' ? 'story-cross' : 'story-dot'} style={{ left: x }} />
      ))}
      {isArrow && (
        <span className="story-arrow" style={{ left: leftPx, width: rightPx - leftPx }}>
          {pill && (
            <span lang="en">
              <b>{row.label}</b>
              {highlightValues(pill.slice(row.label.length), marks)}
            </span>
          )}
          <i
            className={isLost ? 'story-cross' : 'story-head'}
            data-end={xs[0] === leftPx ? 'right' : 'left'}
          />
        </span>
      )}
      <StepText {...{ row, marks, label, detail, textPx }} />
    </div>
  )
}

function StepText(props: {
  row: StoryRow
  marks: readonly string[]
  label: string
  detail: string
  textPx: number
}) {
  const { row, marks, label, detail, textPx } = props
  const { result, commits, notes, isError } = row
  return (
    <div className="story-text" style={{ marginLeft: textPx }}>
      {label + detail + result !== '' && (
        <span className="story-data" lang="en">
          <b>{label}</b> {highlightValues(detail, marks)}{' '}
          {result && (
            <em data-error={isError}>
              {'⇒\u00a0'}
              {highlightValues(result, marks)}
            </em>
          )}
        </span>
      )}
      {commits.length > 0 && (
        <span className="story-commits" title={t('story.committed')}>
          {commits.map((text) => (
            <span key={text}>{highlightValues(text, marks)}</span>
          ))}
        </span>
      )}
      {notes.map(({ kind: note, value, wait }) => (
        <span
          key={note}
          className="story-note"
          data-note={note}
          data-harm={harmfulNotes.includes(note)}
          data-numbered={turningPoints.includes(note)}
        >
          {t(`storyNote.${note}`, { value: wait ? formatLockWait(wait) : value })}
        </span>
      ))}
    </div>
  )
}

/** In a race, a row is in the column of its request. A row without a request spans all columns. */
function RaceStep(props: { row: StoryRow; marks: readonly string[]; columnPx: number }) {
  const { row, marks, columnPx } = props
  const { activity, path, detail, isError, result } = row
  const label = [path.length > 0 && `${path.join(' → ')}:`, row.label].filter(Boolean).join(' ')
  const place = activity > 0 ? { marginLeft: (activity - 1) * columnPx, width: columnPx - 8 } : {}
  return (
    <div className="story-step" data-error={isError && result === ''} style={place}>
      <StepText {...{ row, marks, label, detail }} textPx={8} />
    </div>
  )
}
