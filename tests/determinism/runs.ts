/** Selects the runs in the golden file and reports differences from it. */
import { listVariantNames } from '../../app/lab/lab-files.ts'
import type { LabFiles } from '../../app/protocol/run-types.ts'
import type { LabSpec } from '../../app/sdk/orrery.d.ts'

export interface GoldenRun {
  readonly scenario: string
  readonly variant: string
  readonly seed: number
}
/** A lab's fingerprints, and the digest of its files in `shipped`. */
export interface LabFingerprints {
  readonly shipped: string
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
export function listGoldenRuns(lab: LabFiles, scenarios: LabSpec['scenarios']): GoldenRun[] {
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
const formatAcceptCommand = (lab: string) => `node tests/determinism/golden.mjs --write ${lab}`

/**
 * Describes the changed runs of each lab, with a likely cause and the commands to reproduce and
 * accept them. If `requireAll` is true, missing labs and runs are also reported.
 */
export function describeFingerprintChanges(
  golden: FingerprintsByLab,
  found: FingerprintsByLab,
  requireAll = true,
): string[] {
  const lines: string[] = []
  for (const [lab, { shipped, runs }] of Object.entries(found)) {
    const known = golden[lab]
    if (known === undefined) {
      lines.push(`${lab} is not in the golden file. To add it, run: ${formatAcceptCommand(lab)}`)
      continue
    }
    const changed = Object.entries(runs).filter(([key, print]) => known.runs[key] !== print)
    const gone = requireAll ? Object.keys(known.runs).filter((key) => !(key in runs)) : []
    if (changed.length + gone.length === 0) continue
    lines.push(
      known.shipped === shipped
        ? `${lab}: these fingerprints changed although the lab did not. Check for an engine change or nondeterminism.`
        : `${lab}: the lab and these fingerprints changed. If this is intended, run: ${formatAcceptCommand(lab)}`,
    )
    for (const [key, print] of changed) {
      const was = known.runs[key] === undefined ? 'is new' : `was ${known.runs[key].slice(0, 12)}`
      lines.push(`  ${formatRunCommand(lab, key)}  ${was}, is ${print.slice(0, 12)}`)
    }
    for (const key of gone) lines.push(`  ${key}  no longer exists`)
  }
  for (const lab of requireAll ? Object.keys(golden) : []) {
    if (!(lab in found))
      lines.push(
        `${lab} is in the golden file but no longer exists. To remove it, run: ${formatAcceptCommand(lab)}`,
      )
  }
  return lines
}
