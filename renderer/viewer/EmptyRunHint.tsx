import { keysOf } from '../commands/command-registry.ts'
import { useStore } from '../create-store.ts'
import type { RunState } from '../current-run/run-state.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { besideRuns } from '../run-history/background-runs.ts'

const isGoing = ({ phase }: RunState) => phase === 'starting' || phase === 'running'

/** In a pane that is empty yet: how to fill it, or that this is under way. */
export function PressRun() {
  const isOn = useRun(isGoing)
  const isBeside = useStore(besideRuns.store, isGoing)
  if (isBeside) return <p>{t('instrument.theRunOfThis')}</p>
  return (
    <p>
      {isOn
        ? t('instrument.itComesWithThe')
        : t('instrument.pressRun', { keys: keysOf('run') ?? '' })}
    </p>
  )
}
