import { useState } from 'react'
import type { MeantRun } from '../../app/note/resolve-run.ts'
import { Button } from '../controls/Button.tsx'
import { Popover } from '../controls/Popover.tsx'
import { t } from '../i18n/translate.ts'
import { runAsMeant } from '../run-settings/actions.ts'
import { Knob } from '../run-settings/Knob.tsx'
import type { KnobOf } from '../store/settings.ts'

/** `[1 s](=openMs)`: a knob's value in the text, and the knob itself behind it. */
export function KnobNumber(props: {
  knob: KnobOf
  meant: MeantRun
  /** As it is in the run on the stage, or in the one that is meant. */
  value: number | string
  /** Where the scenario has it. */
  usual: number | string
  children: string
}) {
  const { knob, meant, value, usual, children } = props
  const [open, setOpen] = useState(false)
  const [chosen, setChosen] = useState(value)
  const run = () => {
    setOpen(false)
    const { [knob.id]: _, ...others } = meant.knobs
    runAsMeant({ ...meant, knobs: chosen === usual ? others : { ...others, [knob.id]: chosen } })
  }
  return (
    <Popover
      title={t('note.whatIfItWere')}
      open={open}
      onOpenChange={(opens) => {
        if (opens) setChosen(value)
        setOpen(opens)
      }}
      trigger={
        <button
          type="button"
          className={value === usual ? 'run-number knob' : 'run-number knob own'}
          aria-label={t('note.changeIt', { value: children, about: knob.about })}
        >
          {children}
        </button>
      }
    >
      <Knob
        knob={knob}
        value={chosen}
        turned={chosen !== usual}
        onChange={(next) => setChosen(next ?? usual)}
      />
      <Button icon="play" onClick={run}>
        {t('note.runWithIt')}
      </Button>
    </Popover>
  )
}
