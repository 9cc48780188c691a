/** What stands below a picture: which run it is of, so that it can be made again. */
import type { RunState } from '../../current-run/run-state.ts'
import { t } from '../../i18n/translate.ts'

/** A caption. */
export interface Caption {
  /** What is seen: `Sequence, steps 12–40 of 312`. */
  readonly title: string
  /** Which run: lab, variant, scenario, seed, fingerprint, and how its numbers came about. */
  readonly run: string
  /** All of it in full, for those who cannot see the picture. */
  readonly description: string
}

const nothing = { lab: '', variant: '', scenario: '', seed: 0 }

/** The caption of a run's picture. */
export function captionOf(title: string, { spec, result }: RunState): Caption {
  const { lab, variant, scenario, seed } = result ?? spec ?? nothing
  const measured = result?.host === 'threads'
  const how = measured ? t('picture.measuredOnThisMachine') : t('picture.simulated')
  // Neither a measured run nor one that broke off has a fingerprint.
  const print = result?.fingerprint ?? ''
  const prints = print === '' ? [] : [t('picture.fingerprint', { print: print.slice(0, 16) })]
  const knobs = Object.entries(result?.knobs ?? {}).map(([id, value]) => `${id} ${value}`)
  const words = [lab, variant, scenario, t('picture.seed', { seed })]
  const full = [
    t('picture.labVariantScenarioSeed', { lab, variant, scenario, seed }),
    ...(knobs.length > 0 ? [t('picture.knobs', { knobs: knobs.join(', ') })] : []),
    ...(result === null ? [t('picture.theRunHasNot')] : []),
    ...(print === '' ? [] : [t('picture.fingerprint', { print })]),
    how,
  ]
  return {
    title,
    run: [...words, ...(result === null ? [t('picture.notFinished')] : prints), how].join(' · '),
    description: t('picture.madeWithOrrery', { title, run: full.join('; ') }),
  }
}
