/** Every knob works over its whole range: what a slider can be put to is a run like any other. */
import path from 'node:path'
import { afterAll, beforeAll } from 'vitest'
import type { Supervisor } from '../../app/supervisor/supervisor.ts'
import { labIds, readLabFiles } from '../../workers/read-labs.ts'
import { canRun } from '../fixtures/server.ts'
import { build, realSupervisor } from '../support/build.ts'
import { allWrong, findingsKept, isDeep, programsOf } from '../support/result-cache.ts'
import { root } from '../support/source-files.ts'

const folder = path.join(root, 'patterns')
const holds = findingsKept(import.meta.url)

let supervisor: Supervisor
beforeAll(() => {
  build()
  supervisor = realSupervisor(0, 1, 2_000)
})
afterAll(() => supervisor.close())

/**
 * Left to `npm run test:deep`: a million rows with five indexes take half a minute of processor
 * time to load, and nothing that is counted beforehand says so.
 */
const isSlow = (id: string, knob: string, value: number) =>
  id === 'indexing' && knob === 'rows' && value > 100_000

for (const id of labIds(folder)) {
  const lab = readLabFiles(folder, id)
  if (!canRun(lab)) continue
  holds(`${id}: each number at its least and at its most`, programsOf(lab), async () => {
    const { scenarios, knobs } = (await supervisor.describe(lab)).lab!
    const { id: scenario, seed } = scenarios[0]!
    const values = knobs.flatMap(({ id: knob, min, max }) =>
      [min, max].flatMap((value) => (value === null ? [] : [{ knob, value }])),
    )
    const tried = values.filter(({ knob, value }) => isDeep || !isSlow(id, knob, value))
    return allWrong(tried, async ({ knob, value }) => {
      const spec = { lab, variant: 'pattern', scenario, seed, knobs: { [knob]: value } }
      const { error, checks } = (await supervisor.run(spec).done).result
      const wrong = error === null ? [] : [error.message]
      for (const { name, kind, judged, held, witness } of checks) {
        if (!judged || (!held && kind !== 'sometimes')) wrong.push(`${name}: ${witness?.because}`)
      }
      return wrong.map((what) => `${knob}=${value}: ${what}`)
    })
  })
}
