/** Selects the golden runs, whose fingerprints a lab's record stores, and reports differences. */

import { listVariantNames } from '../../app/model/lab/lab-files.ts'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'

export interface GoldenRun {
  readonly scenario: string
  readonly variant: string
  readonly seed: number
}
export interface LabFingerprints {
  /** Maps each {@link formatGoldenRunKey} to a fingerprint. */
  readonly runs: Readonly<Record<string, string>>
}
/** The fingerprints by lab ID. */
export type FingerprintsByLab = Readonly<Record<string, LabFingerprints>>

/** The seeds for each scenario with its own variant. Other variants use only the first seed. */
export const goldenSeeds = [1, 2, 3]

/**
 * Returns the golden runs of a lab: every scenario with its own variant, and every variant at least
 * once.
 */
export function listGoldenRuns(
  lab: LabFiles,
  scenarios: Readonly<Record<string, { readonly variant?: string }>>,
): GoldenRun[] {
  const runs: GoldenRun[] = []
  for (const [scenario, { variant = 'pattern' }] of Object.entries(scenarios)) {
    for (const seed of goldenSeeds) runs.push({ scenario, variant, seed })
  }
  const [first] = Object.keys(scenarios)
  for (const variant of listVariantNames(lab.files)) {
    if (!runs.some((run) => run.variant === variant)) {
      runs.push({ scenario: first!, variant, seed: goldenSeeds[0]! })
    }
  }
  return runs
}

export const formatGoldenRunKey = ({ scenario, variant, seed }: GoldenRun) =>
  `${scenario} ${variant} ${seed}`

const formatRunCommand = (lab: string, key: string) => {
  const [scenario, variant, seed] = key.split(' ')
  return `npm run orrery -- run ${lab} --variant ${variant} --scenario ${scenario} --seed ${seed}`
}

/**
 * Describes the runs whose fingerprints differ from the recorded ones, with the commands to
 * reproduce and accept them.
 */
export function describeFingerprintChanges(
  recorded: FingerprintsByLab,
  found: FingerprintsByLab,
): string[] {
  return Object.entries(found).flatMap(([lab, { runs }]) => {
    const known = recorded[lab]
    const renew = `npm run test:lab -- ${lab}`
    if (known === undefined) return [`${lab} has no record. To create it, run: ${renew}`]
    const changed = Object.entries(runs).filter(([key, print]) => known.runs[key] !== print)
    if (changed.length === 0) return []
    return [
      `${lab}: these fingerprints differ from its record. If you changed the lab or corrected the engine on purpose, run: ${renew} --renew`,
      ...changed.map(([key, print]) => {
        const was = known.runs[key] === undefined ? 'is new' : `was ${known.runs[key].slice(0, 12)}`
        return `  ${formatRunCommand(lab, key)}  ${was}, is ${print.slice(0, 12)}`
      }),
    ]
  })
}
