/** Tests the life cycle of the desktop app and the results of its lab processes. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import type { ApiTransport } from '../../app/contract/client.ts'
import type { RunDoneReport } from '../../app/model/protocol/run-types.ts'
import { readLabRecords } from '../labs/verification/lab-records.mjs'
import { getWorkspaceFolder } from '../support/workspace-folder.ts'
import { packagedApp } from './electron.ts'
import { expect, desktopTest as test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

const hasSignals = process.platform !== 'win32'

test('saves the latest edit when the app receives SIGTERM', async ({ orrery }) => {
  test.skip(!hasSignals, 'Windows has no signals.')
  orrery.preferExplore()
  const panes = new AppPageObject(await orrery.open('#retry?variant=pattern'))
  await panes.waitForLab()
  await panes.focusEditor()
  await panes.page.keyboard.press('ControlOrMeta+End')
  await panes.page.keyboard.type('// the last word')
  expect(await orrery.window.process.stop(), orrery.output).toBe(0)
  const shop = path.join(orrery.dataFolder, getWorkspaceFolder('retry'), 'shop.ts')
  expect(readFileSync(shop, 'utf8')).toContain('// the last word')
})

test('opens a replay file in the window of the running instance', async ({ orrery }) => {
  const { process: first, page } = await orrery.launch()
  const file = path.join(orrery.folder, 'kept.orrery')
  const cli = path.join(e2eRepositoryRoot, 'out', 'workers', 'cli.js')
  execFileSync(process.execPath, [cli, 'run', 'load-balancer', '--save', file])
  const second = orrery.spawn({ args: [file] })
  expect(await second.ended).toBe(0)
  expect(second.output).toContain('Orrery is open in its window.')
  await expect(page.getByText('replayed: identical')).toBeVisible()
  // Windows has no signals, so the process ends without an exit code.
  expect(await first.stop(), first.output).toBe(process.platform === 'win32' ? null : 0)
})

test('reproduces the golden fingerprints', async ({ orrery }) => {
  const isPackaged = packagedApp !== undefined
  const { page } = await orrery.launch()
  await page.getByRole('main').waitFor()
  for (const lab of ['transactional-outbox', 'acid-transactions'] as const) {
    // Only a release tests all runs, because they take long.
    for (const [key, expected] of Object.entries(readLabRecords()[lab]!.runs).slice(
      0,
      isPackaged ? 99 : 1,
    )) {
      const [scenario, variant, seed] = key.split(' ')
      const request = { lab, scenario, variant, seed: Number(seed), knobs: {}, faults: [] }
      const result = await page.evaluate((params) => {
        const { orrery } = globalThis as unknown as { orrery: ApiTransport }
        return new Promise<RunDoneReport['result']>((resolve, reject) => {
          const started = orrery.call('startRun', { ...params, history: false })
          void started.then((response) => {
            if ('failure' in response) reject(new Error(response.failure.message))
          })
          // The page can have started a run of its own.
          orrery.receive(async (event, payload) => {
            if (event !== 'done') return
            const { run, result } = payload as RunDoneReport
            if (run === ((await started) as { result?: { run: number } }).result?.run)
              resolve(result)
          })
        })
      }, request)
      expect(result.error).toBeNull()
      expect(`${key} ${result.fingerprint}`).toBe(`${key} ${expected}`)
    }
  }
  expect(await orrery.window.close()).toBe(0)
})
