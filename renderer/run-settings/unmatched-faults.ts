/** Faults that the shown run was asked for and that met nothing in it. */
import type { Fault } from '../../app/sdk/orrery.d.ts'
import { runStore } from '../current-run/run-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { tell } from '../store/client.ts'
import { faultText } from './fault-text.ts'

const none: readonly Fault[] = []
const isAmong = (faults: readonly Fault[], fault: Fault) => {
  const text = JSON.stringify(fault)
  return faults.some((one) => JSON.stringify(one) === text)
}

/** Says of a fault whether there was no occasion for it in the shown run. */
export function useIsIdle(): (fault: Fault) => boolean {
  const idle = useRun((run) => run.result?.idleFaults ?? none)
  return (fault) => isAmong(idle, fault)
}

/** Tells the reader once a run that faults of theirs had no effect: else they would look for it. */
export function watchIdleFaults(): void {
  const judged = new Set<number>()
  runStore.subscribe(() => {
    const { phase, run, spec, result } = runStore.state
    if (phase !== 'done' || run === null || !spec || !result || judged.has(run)) return
    judged.add(run)
    const [first, ...others] = result.idleFaults.filter((fault) => isAmong(spec.faults, fault))
    if (first === undefined) return
    tell(t('run.thereWasNoOccasion', { fault: faultText(first), others: others.length }))
  })
}
