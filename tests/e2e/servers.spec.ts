/** Tests the choice of real servers in the app. */

import os from 'node:os'
import path from 'node:path'
import { readMachineInfo } from '../../app/simulation/supervisor/machine-info.ts'
import { listMissingPrograms } from '../../workers/servers/list-missing-programs.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const missing = listMissingPrograms(readMachineInfo(process.env, path.delimiter, os.tmpdir()))

test('offers real servers if they are installed, and runs a lab on them', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open('#response-time', { viewport: { width: 1280, height: 800 } })
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  await page.keyboard.press('k')
  const host = page.getByRole('button', { name: /^Runs on:/ })
  await host.click()
  const option = page.getByRole('menuitemradio', { name: /Real servers/ })
  if (missing.length > 0) {
    await expect(option).toContainText(`Missing: ${missing.join(', ')}.`)
    await expect(option).toBeDisabled()
    return
  }
  await option.click()
  await expect(host).toHaveAccessibleName('Runs on: Real servers')
  await panes.scenario('Two simultaneous requests')
  await panes.run()
  await expect(panes.bar).toContainText('Measured on this machine')
  expect((await panes.event()).of).toBeGreaterThan(2)
})
