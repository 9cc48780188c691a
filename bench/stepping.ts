/** Measures how long a learner waits for the first values of a run, and for a further step. */

import { existsSync } from 'node:fs'
import path from 'node:path'
import { SteppedRun } from '../app/analysis/stepping/stepped-run.ts'
import { createSupervisor } from '../app/judge/create-supervisor.ts'
import { TraceReader } from '../app/model/trace/reader.ts'
import { askAboutSteps } from '../app/simulation/supervisor/ask-about-steps.ts'
import { createLabProcessForker, systemClock } from '../workers/fork-lab-process.ts'
import { listLabIds, readLabFiles } from '../workers/read-labs.ts'
import { followLink, launchOnStartPage, withDesktopApp } from './desktop-app.ts'
import { median } from './statistics.ts'
import type { Sample } from './suites.ts'

/** Takes every fourth lab, and returns the times of the one with the median ratio. */
async function timeRecordings(): Promise<Sample> {
  const fork = createLabProcessForker(path.resolve('out/workers/lab.process.js'), 'cold')
  const supervisor = createSupervisor({ fork, clock: systemClock, spares: 0, keep: 1 })
  const samples: { rerun: number; values: number }[] = []
  try {
    for (const id of listLabIds('patterns').filter((_, index) => index % 4 === 1)) {
      const lab = readLabFiles('patterns', id)
      const scenario = (await supervisor.describe(lab)).lab!.scenarios[0]!.id
      const spec = { lab, variant: 'pattern', scenario, seed: 1, knobs: {}, history: true }
      // The first run loads the lab, which a rerun does not repeat.
      await supervisor.run(spec).done
      const trace = new TraceReader()
      const startMs = performance.now()
      const done = await supervisor.run(spec, (report) => {
        if (report.type === 'trace') trace.append(report)
      }).done
      const rerunEndMs = performance.now()
      const flow = await askAboutSteps(supervisor, spec, done.result, { kind: 'flow' })
      if (flow.kind !== 'flow') throw new Error(`The steps of ${id} were not recorded.`)
      const run = new SteppedRun(flow, trace, done)
      run.getRoute(run.tree.origins[run.steps.count >> 1]!)
      samples.push({ rerun: rerunEndMs - startMs, values: performance.now() - rerunEndMs })
    }
  } finally {
    supervisor.close()
  }
  return samples.sort((a, b) => a.values / a.rerun - b.values / b.rerun)[samples.length >> 1]!
}

/** Measures from the key press until the frame that shows the next line has been rendered. */
function timeSteps(): Promise<Sample> {
  return withDesktopApp(async (app) => {
    const { page } = await launchOnStartPage(app)
    await followLink(
      page,
      '#transactional-outbox?variant=pattern&scenario=crash-between&seed=1&event=243',
    )
    await page.getByRole('region', { name: 'Variables' }).getByRole('button').first().waitFor()
    await page.waitForTimeout(3_000)
    const times = await page.evaluateHandle(() => {
      const elapsedMs: number[] = []
      const onKey = ({ timeStamp }: Event): void => {
        requestAnimationFrame(() => setTimeout(() => elapsedMs.push(performance.now() - timeStamp)))
      }
      addEventListener('keydown', onKey, true)
      return elapsedMs
    })
    const readLine = (): Promise<string> => page.locator('.trace-line[aria-current]').innerText()
    const firstLine = await readLine()
    for (let step = 0; step < 21; step++) await page.keyboard.press('F11', { delay: 150 })
    if ((await readLine()) === firstLine) throw new Error('F11 did not move to another line.')
    return { step: median(await times.jsonValue()) }
  })
}

export async function measure(): Promise<Sample> {
  // An older build has no stepping.
  if (!existsSync('app/analysis/stepping')) return {}
  return { ...(await timeRecordings()), ...(await timeSteps()) }
}
