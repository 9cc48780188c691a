/**
 * `npm run test:determinism` repeats every golden run in each configuration that must not affect
 * the result. `npm run test:full` covers only a sample of these combinations.
 */
import {
  localeConfigurations,
  runtimeConfigurations,
} from '../../tests/determinism/configurations.mjs'
import { buildProgram, fingerprints } from '../../tests/determinism/program.mjs'
import { readLabRecords } from '../../tests/labs/verification/lab-records.mjs'

const records = readLabRecords()
await buildProgram()
for (const { name, request, launchOptions } of [
  ...runtimeConfigurations,
  ...localeConfigurations,
]) {
  const actual = await fingerprints(request, launchOptions)
  const results = Object.entries(actual).flatMap(([lab, { runs }]) =>
    Object.entries(runs).map(([key, fingerprint]) => ({ lab, key, fingerprint })),
  )
  const mismatches = results.filter(
    ({ lab, key, fingerprint }) => records[lab]?.runs[key] !== fingerprint,
  )
  process.stdout.write(`${name}: ${results.length} runs, ${mismatches.length} differ\n`)
  for (const { lab, key } of mismatches) process.stdout.write(`  ${lab} ${key}\n`)
  if (mismatches.length > 0) process.exitCode = 1
}
