/**
 * Maintains `golden.json`, which contains the expected fingerprints of the shipped labs.
 *
 * `--write [lab …]` records the current fingerprints of the given labs, or of all labs.
 * `--configurations` (`npm run test:determinism`) repeats every golden run in each configuration
 * that must not affect the result. `npm test` covers only a sample of these combinations.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { localeConfigurations, runtimeConfigurations } from './configurations.mjs'
import { buildProgram, fingerprints } from './program.mjs'

const file = fileURLToPath(new URL('golden.json', import.meta.url))
/** @type {import('./runs.ts').FingerprintsByLab} */
const expected = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {}
const [mode, ...labs] = process.argv.slice(2)
if (mode !== '--write' && mode !== '--configurations') {
  process.stderr.write(
    'Usage: node tests/determinism/golden.mjs --write [lab …] | --configurations\n',
  )
  process.exit(2)
}
await buildProgram()
await (mode === '--write' ? writeGoldenFile() : verifyConfigurations())

async function writeGoldenFile() {
  /** @param {string} lab */
  const labExists = (lab) => existsSync(new URL(`../../patterns/${lab}/lab.ts`, import.meta.url))
  const unknown = labs.find((lab) => !labExists(lab) && !(lab in expected))
  if (unknown !== undefined) {
    const known = Object.keys(expected).join(', ')
    process.stderr.write(`Unknown lab '${unknown}'. The available labs are: ${known}.\n`)
    process.exit(2)
  }
  const actual = await fingerprints(labs.length === 0 ? {} : { labs: labs.filter(labExists) })
  const golden = { ...(labs.length === 0 ? actual : expected) }
  for (const lab of labs) {
    const entry = actual[lab]
    if (entry !== undefined) golden[lab] = entry
    else delete golden[lab]
  }
  const sorted = Object.fromEntries(Object.entries(golden).sort(([a], [b]) => (a < b ? -1 : 1)))
  writeFileSync(file, `${JSON.stringify(sorted, null, 2)}\n`)
  const runs = Object.values(sorted).reduce((sum, lab) => sum + Object.keys(lab.runs).length, 0)
  process.stdout.write(
    `The golden file now contains ${runs} runs of ${Object.keys(sorted).length} labs.\n`,
  )
}

async function verifyConfigurations() {
  for (const { name, request, launchOptions } of [
    ...runtimeConfigurations,
    ...localeConfigurations,
  ]) {
    const actual = await fingerprints(request, launchOptions)
    const results = Object.entries(actual).flatMap(([lab, { runs }]) =>
      Object.entries(runs).map(([key, fingerprint]) => ({ lab, key, fingerprint })),
    )
    const mismatches = results.filter(
      ({ lab, key, fingerprint }) => expected[lab]?.runs[key] !== fingerprint,
    )
    process.stdout.write(`${name}: ${results.length} runs, ${mismatches.length} differ\n`)
    for (const { lab, key } of mismatches) process.stdout.write(`  ${lab} ${key}\n`)
    if (mismatches.length > 0) process.exitCode = 1
  }
}
