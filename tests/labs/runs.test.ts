/**
 * Executes one golden run of every lab. A run is a pure function of its inputs, so every machine
 * must produce the recorded fingerprint.
 */
import { test } from 'vitest'
import { getSampleSeed } from '../../scripts/test/test-plan.mjs'
import { readLabFiles } from '../../workers/read-labs.ts'
import { describeFingerprintChanges, formatGoldenRunKey } from '../determinism/runs.ts'
import { labsFolder, selectedLabIds } from '../support/test-scope.ts'
import { checkChartNames } from './verification/check-figures.ts'
import { executeGoldenRuns } from './verification/golden-runs.ts'
import { readLabRecords } from './verification/lab-records.mjs'
import { withLabSession } from './verification/lab-session.ts'

const seed = getSampleSeed()
const records = readLabRecords()

for (const lab of selectedLabIds.map((id) => readLabFiles(labsFolder, id))) {
  test(
    `${lab.id}: has its recorded fingerprints and valid charts`,
    { concurrent: true },
    ({ expect }) =>
      withLabSession(lab, async (session) => {
        expect(await checkChartNames(session)).toEqual([])
        const golden = await executeGoldenRuns(session, (runs) => {
          const recorded = Object.keys(records[lab.id]?.runs ?? {})
          const advice = `The record lists other runs. Run: npm run test:lab -- ${lab.id} --renew`
          expect(runs.map(formatGoldenRunKey).sort(), advice).toEqual(recorded.sort())
          return [runs[seed % runs.length]!]
        })
        const changes = describeFingerprintChanges(records, { [lab.id]: golden })
        expect([...changes, ...golden.problems].join('\n')).toBe('')
      }),
  )
}
