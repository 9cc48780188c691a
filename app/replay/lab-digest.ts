/** What a lab ships that a run is made of, as a short digest: has the lab changed since? */

import { fnv1a } from '../formats/fnv1a.ts'
import { servicesOf } from '../lab/lab-files.ts'
import type { LabFiles } from '../protocol/run.ts'

/**
 * Sixteen hexadecimal digits over `lab.ts` and the shipped service files that a variant runs, less
 * those that `edited` replaces: what decides the events of a run besides the run's own settings.
 * Not a proof against somebody who wants two labs to look the same.
 */
export function shippedDigest(
  { id, files }: LabFiles,
  variant: string,
  edited: Readonly<Record<string, string>> = {},
): string {
  const services = Object.entries(servicesOf(files, variant) ?? {})
  const used = [['lab.ts', files['lab.ts'] ?? ''] as const, ...services]
  const parts = used
    .filter(([name]) => !(name in edited))
    // A checkout on Windows may have other line ends, which no run can see.
    .map(([name, text]) => `${id}\0${name}\0${text.replace(/\r\n/g, '\n')}\0`)
  return fnv1a(parts.join(''))
}
