/** What a run is called before its reader names it. */
import type { Params } from '../../app/contract/api.ts'
import { t } from '../i18n/translate.ts'
import { faultText } from '../run-settings/fault-text.ts'
import { labStore } from '../store/lab.ts'

/**
 * `naive · seed 42 · rate 150 · order crashes at 1 s · Dies just before it publishes`: what tells
 * runs of one lab apart comes first, since a narrow list cuts the rest.
 */
export function titleOf(spec: Params<'startRun'>): string {
  const { contents } = labStore.get()
  const scenarios = contents?.summary.description?.scenarios ?? []
  const scenario = scenarios.find(({ id }) => id === spec.scenario)
  const faults = spec.faults ?? []
  return [
    spec.variant,
    t('runs.seed', { seed: spec.seed }),
    ...Object.entries(spec.knobs ?? {}).map(([id, value]) => `${id} ${value}`),
    ...(spec.withoutScenarioFaults ? [t('runs.withoutTheScenariosFaults')] : []),
    ...(faults.length > 1 ? [t('runs.faults', { count: faults.length })] : faults.map(faultText)),
    scenario?.title ?? spec.scenario,
  ].join(' · ')
}

/** A title without the variant that it begins with, for a list that has a column for that. */
export const withoutVariant = (title: string, variant: string): string =>
  title.startsWith(`${variant} · `) ? title.slice(variant.length + 3) : title
