/** Which runs the golden file holds, and what is wrong when others come out. */
import { variantsOf } from '../../app/lab/lab-files.ts'
import type { LabFiles } from '../../app/protocol/run.ts'
import type { LabSpec } from '../../app/sdk/orrery.d.ts'

/** One run of a lab. */
export interface Asked {
  readonly scenario: string
  readonly variant: string
  readonly seed: number
}
/** A lab's fingerprints, and what its shipped files were. */
export interface LabPrints {
  readonly shipped: string
  /** {@link keyOf} → fingerprint. */
  readonly runs: Readonly<Record<string, string>>
}
/** Lab → its fingerprints. */
export type Prints = Readonly<Record<string, LabPrints>>

/** Seeds of each scenario under the variant it is meant for; the first for the others. */
export const seeds = [1, 2, 3]

/** The runs of a lab: every scenario as it is meant, and every variant at least once. */
export function runsOf(lab: LabFiles, scenarios: LabSpec['scenarios']): Asked[] {
  const asked: Asked[] = []
  for (const [scenario, { variant = 'pattern' }] of Object.entries(scenarios)) {
    for (const seed of seeds) asked.push({ scenario, variant, seed })
  }
  const [first] = Object.keys(scenarios)
  for (const variant of variantsOf(lab.files)) {
    if (!asked.some((one) => one.variant === variant)) {
      asked.push({ scenario: first!, variant, seed: seeds[0]! })
    }
  }
  return asked
}

/** The key of a run in the golden file. */
export const keyOf = ({ scenario, variant, seed }: Asked) => `${scenario} ${variant} ${seed}`

const commandOf = (lab: string, key: string) => {
  const [scenario, variant, seed] = key.split(' ')
  return `npm run orrery -- run ${lab} --variant ${variant} --scenario ${scenario} --seed ${seed}`
}
const accept = (lab: string) => `node tests/determinism/golden.mjs --write ${lab}`

/**
 * What differs, in lines: for each lab its changed runs as commands, why that may be, and how to
 * accept it. Empty when all is as it was. `whole`: a lab of the golden file must be there.
 */
export function differences(golden: Prints, found: Prints, whole = true): string[] {
  const lines: string[] = []
  for (const [lab, { shipped, runs }] of Object.entries(found)) {
    const known = golden[lab]
    if (known === undefined) {
      lines.push(`${lab} is not in the golden file. Once its runs are as meant: ${accept(lab)}`)
      continue
    }
    const changed = Object.entries(runs).filter(([key, print]) => known.runs[key] !== print)
    const gone = whole ? Object.keys(known.runs).filter((key) => !(key in runs)) : []
    if (changed.length + gone.length === 0) continue
    lines.push(
      known.shipped === shipped
        ? `${lab}: its files are as they were, yet these runs are not. Something they may not depend on has changed them.`
        : `${lab}: its files have changed, and with them these runs. If that is meant: ${accept(lab)}`,
    )
    for (const [key, print] of changed) {
      const was = known.runs[key] === undefined ? 'is new' : `was ${known.runs[key].slice(0, 12)}`
      lines.push(`  ${commandOf(lab, key)}  ${was}, is ${print.slice(0, 12)}`)
    }
    for (const key of gone) lines.push(`  ${key}  is no longer there`)
  }
  for (const lab of whole ? Object.keys(golden) : []) {
    if (!(lab in found))
      lines.push(`${lab} is in the golden file and no longer among the labs: ${accept(lab)}`)
  }
  return lines
}
