/** Compares generated `fetch` programs in Orrery with Node.js and the real `@hono/node-server`. */
import type { Server } from 'node:http'
import { serve } from '@hono/node-server'
import { expect, onTestFinished, test } from 'vitest'
import { getSampleSeed } from '../../scripts/test/test-plan.mjs'
import { createRealSupervisor } from '../support/build.ts'
import { isFullTestRun } from '../support/test-scope.ts'
import { generatedProgramHandler, generateFetchPrograms } from './generate-fetch-programs.ts'
import { createClientProgram, runClientAgainst } from './node-reference.ts'
import { runHttpLab } from './run-http-lab.ts'

const seed = getSampleSeed()

test(`generated programs match Node.js with ORRERY_SAMPLE_SEED=${seed}`, async () => {
  const programs = generateFetchPrograms(seed, isFullTestRun ? 1_000 : 150)
  const fetch = new Function(`return ${generatedProgramHandler}`)()
  const server = serve({ fetch, port: 0, hostname: '127.0.0.1', overrideGlobalObjects: false })
  const inNode = await runClientAgainst(server as Server, programs)

  const supervisor = createRealSupervisor()
  onTestFinished(() => supervisor.close())
  const { result, logs } = await runHttpLab(supervisor, {
    server: `import { serve } from 'orrery'\nserve(${generatedProgramHandler})`,
    client: createClientProgram('http://server', programs),
    endMs: 10_000,
  })
  expect(result.error).toBeNull()
  const differences = programs
    .map((program, index) => ({ program, orrery: logs[index], node: inNode[index] }))
    .filter(({ orrery, node }) => orrery !== node)
  expect(differences).toEqual([])
})
