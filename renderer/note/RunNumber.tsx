import { useEffect, useState } from 'react'
import type { LabContents } from '../../app/contract/api.ts'
import type { Inline } from '../../app/note/inline-types.ts'
import { writtenAs } from '../../app/note/number-format.ts'
import { numberOf } from '../../app/note/resolve-number.ts'
import { type MeantRun, runInWords } from '../../app/note/resolve-run.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { Tip } from '../controls/Tooltip.tsx'
import { t } from '../i18n/translate.ts'
import { tellFailure } from '../store/client.ts'
import { type KnobOf, knobValue } from '../store/settings.ts'
import { differenceOf, isAsMeant, type StageRun, useMeantRun, useStageRun } from './current-run.ts'
import { KnobNumber } from './KnobNumber.tsx'

type NumberLink = Inline & { kind: 'number' }

/**
 * `[21](=stillOut)`: the number of the run on the stage, if that is the run the text speaks of or
 * the reader's variation of it; else what is written, which is that of the run as shipped.
 */
export function RunNumber({ part, contents }: { part: NumberLink; contents: LabContents }) {
  const { description, id } = contents.summary
  const meant = useMeantRun(part.run, description)
  const run = useStageRun(meant, id)
  const shown = useReading(part, run, contents)
  if (meant === null || description === null) return part.text
  const knob = knobNamed(part.source, contents)
  if (knob !== undefined) {
    const usual = meant.knobs[knob.id] ?? usualOf(knob, meant.scenario, description)
    const value = run?.result.knobs[knob.id] ?? usual
    return (
      <KnobNumber {...{ knob, meant, usual, value }}>
        {writtenAs(part.text, { is: value, unit: knob.unit }, value === usual ? 'as many' : 'all')}
      </KnobNumber>
    )
  }
  const isOwn = run !== null && shown !== undefined && !isAsMeant(run, meant)
  if (!isOwn) {
    return (
      <Tip label={t('note.measured', { meant: runInWords(meant) })}>
        <span className="run-number">{shown ?? part.text}</span>
      </Tip>
    )
  }
  const label = ownInWords(part.text, shown, run, meant)
  return (
    <Tip label={label}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: whose it is opens on focus too */}
      <span className="run-number own" tabIndex={0}>
        {shown ?? part.text}
        <span className="hidden-text"> ({label})</span>
      </span>
    </Tip>
  )
}

/** A figure of the head goes before a knob of the same name. */
function knobNamed(source: string, { note, summary }: LabContents): KnobOf | undefined {
  if (Object.hasOwn(note.figures, source)) return undefined
  return summary.description?.knobs.find(({ id }) => id === source)
}

const usualOf = (knob: KnobOf, scenario: string, { scenarios }: LabDescription) =>
  knobValue(
    knob,
    scenarios.find(({ id }) => id === scenario),
    {},
  )

/** What a run says, as the note writes it: undefined until it is known, null if it says nothing. */
function useReading(
  { source, text }: NumberLink,
  run: StageRun | null,
  { note, summary: { description } }: LabContents,
): string | null | undefined {
  const [read, setRead] = useState<{ run: StageRun; shown: string | null }>()
  useEffect(() => {
    if (run === null || description === null) return
    let isWanted = true
    numberOf(source, note.figures, description, run).then((reading) => {
      const shown = 'problem' in reading ? null : writtenAs(text, reading)
      if (isWanted) setRead({ run, shown })
    }, tellFailure)
    return () => {
      isWanted = false
    }
  }, [source, text, run, note, description])
  return read && read.run === run ? read.shown : undefined
}

function ownInWords(text: string, shown: string | null, run: StageRun, meant: MeantRun): string {
  const whose = differenceOf(run, meant)
  const own = shown === null ? t('note.notInThisRun', { whose }) : t('note.with', { whose })
  return t('note.theTextsRunHas', { own, meant: runInWords(meant), text })
}
