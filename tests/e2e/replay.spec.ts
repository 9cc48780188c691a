/** Tests verifying, saving, opening, and pinning replays. */
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { simulationVersion } from '../../app/analysis/replay/replay-format.ts'
import { expect, test } from './fixtures.ts'
import { AppPageObject } from './panes.ts'

const address = '#transactional-outbox?variant=naive&scenario=crash-between&seed=42'
const verdict = (page: Page) => page.locator('.replay-line [role="status"]')

const readSample = (name: string) => readFileSync(path.join('tests/compatibility', name), 'utf8')

test('verifies, saves, opens, and pins a replay', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open(address)
  const panes = new AppPageObject(page)
  await panes.waitForLab()
  await panes.run()
  await page.keyboard.press('r')
  await expect(verdict(page)).toHaveText('replayed: identical')

  const downloading = page.waitForEvent('download')
  await page.keyboard.press('ControlOrMeta+Shift+S')
  const download = await downloading
  expect(download.suggestedFilename()).toMatch(/^transactional-outbox-42-[0-9a-f]{8}\.orrery$/)
  const saved = JSON.parse(readFileSync(await download.path(), 'utf8'))
  expect(saved).toMatchObject({
    orrery: 1,
    appVersion: expect.any(String),
    variant: 'naive',
    seed: 42,
  })

  const bar = page.locator('.replay-line')

  await test.step('a diverging replay shows its recording, and offers the new run', async () => {
    const buffer = Buffer.from(JSON.stringify({ ...saved, seed: 43 }))
    const other = { name: 'other.orrery', mimeType: 'application/json', buffer }
    await panes.chooseFile(other, () => page.keyboard.press('ControlOrMeta+O'))
    await expect(bar).toContainText(/The new run first differs at event \d+/)
    await expect(verdict(page)).toHaveText('Original run, as recorded')
    expect((await panes.event()).of).toBe(saved.events)
    await bar.getByRole('button', { name: 'Show new run' }).click()
    await expect(verdict(page)).toHaveText('New run, not the original')
    await page.getByRole('button', { name: 'Show difference' }).click()
    const sides = page.getByRole('dialog')
    await expect(sides.locator('section li.parts')).toHaveCount(2)
    await sides.getByRole('button', { name: /^Go to event/ }).click()
    await expect(sides).toHaveCount(0)
    const event = Number(/at event (\d+)/.exec((await bar.textContent()) ?? '')?.[1])
    await expect.poll(async () => (await panes.event()).at).toBe(event)
    await bar.getByRole('button', { name: 'Show original run' }).click()
    await expect(verdict(page)).toHaveText('Original run, as recorded')
  })

  await test.step('the verdicts and the history need no events and no scenario', async () => {
    await drop(page, JSON.stringify({ ...saved, scenario: 'gone', rows: [] }))
    await expect(bar).toContainText('no longer has the scenario “gone”')
    await page.getByRole('button', { name: 'show history' }).first().click()
    await expect(page.locator('.story')).toContainText(saved.outcome.checks[0].witness.because)
  })

  await test.step('an old replay shows its events, and Run shows the new run', async () => {
    await drop(page, readSample('with-a-cut.orrery'))
    await expect(bar).toContainText('recorded with simulation version 1,')
    expect((await panes.event()).of).toBe(JSON.parse(readSample('with-a-cut.orrery')).events)
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(verdict(page)).toHaveText('New run, not the original')
  })

  await test.step('an old replay without events shows no run until it is asked to', async () => {
    await drop(page, readSample('84fae8aa/database.orrery'))
    await expect(verdict(page)).toHaveText('The original run is unavailable')
    await expect(page.locator('.checks > li')).toHaveCount(0)
    await bar.getByRole('button', { name: 'Show new run' }).click()
    await expect(page.locator('.checks > li').first()).toBeVisible()
  })

  await test.step("the replay's code is shown without replacing the user's code", async () => {
    const order: string[] = ['// from somebody else']
    const services = path.join('patterns', 'transactional-outbox', 'naive', 'order.ts')
    const code = { 'order.ts': [...readFileSync(services, 'utf8').split('\n'), ...order] }
    await drop(page, JSON.stringify({ ...saved, code }))
    await page.getByRole('button', { name: 'Run their code' }).click()
    // A changed comment does not change the run.
    await expect(verdict(page)).toHaveText('replayed: identical')
    await expect(page.getByRole('button', { name: 'Variant to run: replay' })).toBeVisible()
    expect(existsSync(path.join(orrery.dataFolder, 'workspace', 'transactional-outbox'))).toBe(
      false,
    )
  })

  await test.step('the run is pinned and replayed from the list', async () => {
    await page.keyboard.press('ControlOrMeta+Shift+O')
    const dialog = page.getByRole('dialog')
    await expect(dialog).toContainText('There are no pinned runs yet')
    await dialog.getByRole('button', { name: 'Pin the current run' }).click()
    const kept = dialog.getByRole('button', { name: /^Transactional outbox/ })
    await expect(kept).toContainText(/[A-Z][\w ,]+ with edits · [A-Z].+ · seed 42/)
    await kept.click()
    await expect(dialog).toHaveCount(0)
    await expect(verdict(page)).toHaveText('replayed: identical')
    await expect(page.locator('.replay-line')).toContainText('Transactional outbox, seed 42')
  })
})

/** Simulates dropping a file onto the window. */
async function drop(page: Page, text: string): Promise<void> {
  const data = await page.evaluateHandle((content) => {
    const transfer = new DataTransfer()
    transfer.items.add(new File([content], 'friend.orrery', { type: 'application/json' }))
    return transfer
  }, text)
  await page.dispatchEvent('body', 'dragover', { dataTransfer: data })
  await page.dispatchEvent('body', 'drop', { dataTransfer: data })
}

test('names the library that changed since a replay was recorded', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open(address)
  await new AppPageObject(page).waitForLab()
  const order = readFileSync('patterns/transactional-outbox/naive/order.ts', 'utf8').split('\n')
  const replay = {
    orrery: 1,
    simulation: simulationVersion,
    lab: 'transactional-outbox',
    variant: 'naive',
    scenario: 'crash-between',
    seed: 42,
    events: 1,
    shipped: '0'.repeat(16),
    fingerprint: '1'.repeat(64),
    libraries: { opossum: { version: '8.1.4', hash: '0'.repeat(16) } },
    code: { 'order.ts': ["import 'opossum'", ...order] },
  }
  await drop(page, JSON.stringify(replay))
  await page.getByRole('button', { name: 'Run their code' }).click()
  const line = page.locator('.replay-line')
  await expect(line).toContainText('recorded with opossum 8.1.4, but')
  await line.getByRole('button', { name: 'Show new run' }).click()
  await expect(verdict(page)).toHaveText('New run, not the original')

  const downloading = page.waitForEvent('download')
  await page.keyboard.press('ControlOrMeta+Shift+S')
  const { libraries } = JSON.parse(readFileSync(await (await downloading).path(), 'utf8'))
  await expect(line).toContainText(`this installation has ${libraries.opossum.version}.`)
})
