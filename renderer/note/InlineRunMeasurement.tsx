import { useEffect, useState } from 'react'
import type { LabContents } from '../../app/contract/api.ts'
import type { MarkdownInline } from '../../app/note/markdown-inline-types.ts'
import { formatLiveNumber } from '../../app/note/number-format.ts'
import { resolveLiveNumber } from '../../app/note/resolve-live-number.ts'
import {
  formatResolvedRunReference,
  type ResolvedRunReference,
} from '../../app/note/resolve-run-reference.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { WithTooltip } from '../controls/Tooltip.tsx'
import { t } from '../i18n/translate.ts'
import { showError } from '../store/rpc-client-and-notices.ts'
import { type KnobDescription, resolveKnobValue } from '../store/run-settings.ts'
import { InlineKnobValue } from './InlineKnobValue.tsx'
import {
  describeRunDifference,
  isExactLessonRun,
  type QueryableRun,
  useMatchingRun,
  useResolvedRun,
} from './match-lesson-run.ts'

type NumberLink = MarkdownInline & { kind: 'number' }

/**
 * Renders a number link, such as `[21](=stillOut)`. The value comes from the current run if that is
 * the lesson's run or a variation of it. Otherwise, the number in the lesson source is shown.
 */
export function InlineRunMeasurement({
  part,
  contents,
}: {
  part: NumberLink
  contents: LabContents
}) {
  const { description, id } = contents.summary
  const target = useResolvedRun(part.run, description)
  const run = useMatchingRun(target, id)
  const shown = useRunValue(part, run, contents)
  if (target === null || description === null) return part.text
  const knob = findKnob(part.source, contents)
  if (knob !== undefined) {
    const defaultValue =
      target.knobs[knob.id] ?? getScenarioValue(knob, target.scenario, description)
    const value = run?.result.knobs[knob.id] ?? defaultValue
    return (
      <InlineKnobValue knob={knob} lessonRun={target} lessonValue={defaultValue} value={value}>
        {formatLiveNumber(
          part.text,
          { value, unit: knob.unit },
          value === defaultValue ? 'as many' : 'all',
        )}
      </InlineKnobValue>
    )
  }
  const isVariation = run !== null && shown !== undefined && !isExactLessonRun(run, target)
  if (!isVariation) {
    return (
      <WithTooltip label={t('note.measured', { meant: formatResolvedRunReference(target) })}>
        <span className="run-number">{shown ?? part.text}</span>
      </WithTooltip>
    )
  }
  const label = describeVariation(part.text, shown, run, target)
  return (
    <WithTooltip label={label}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: focus opens a tooltip */}
      <span className="run-number own" tabIndex={0}>
        {shown ?? part.text}
        <span className="hidden-text"> ({label})</span>
      </span>
    </WithTooltip>
  )
}

/** A figure in the front matter takes precedence over a knob with the same name. */
function findKnob(source: string, { note, summary }: LabContents): KnobDescription | undefined {
  if (Object.hasOwn(note.figures, source)) return undefined
  return summary.description?.knobs.find(({ id }) => id === source)
}

const getScenarioValue = (knob: KnobDescription, scenario: string, { scenarios }: LabDescription) =>
  resolveKnobValue(
    knob,
    scenarios.find(({ id }) => id === scenario),
    {},
  )

/**
 * Returns the run's value in the lesson's format: undefined while it loads, or null if the run has
 * no such value.
 */
function useRunValue(
  { source, text }: NumberLink,
  run: QueryableRun | null,
  { note, summary: { description } }: LabContents,
): string | null | undefined {
  const [read, setRead] = useState<{ run: QueryableRun; shown: string | null }>()
  useEffect(() => {
    if (run === null || description === null) return
    let isCurrent = true
    resolveLiveNumber(source, note.figures, description, run).then((reading) => {
      const shown = 'problem' in reading ? null : formatLiveNumber(text, reading)
      if (isCurrent) setRead({ run, shown })
    }, showError)
    return () => {
      isCurrent = false
    }
  }, [source, text, run, note, description])
  return read && read.run === run ? read.shown : undefined
}

function describeVariation(
  text: string,
  shown: string | null,
  run: QueryableRun,
  target: ResolvedRunReference,
): string {
  const difference = describeRunDifference(run, target)
  const prefix =
    shown === null
      ? t('note.notInThisRun', { whose: difference })
      : t('note.withChanges', { whose: difference })
  return t('note.differsFromLessonRun', {
    own: prefix,
    meant: formatResolvedRunReference(target),
    text,
  })
}
