/** Code from a replay or an import can be read, and it runs only after the user approves it. */
import { execFileSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { getWorkspaceFolder } from '../support/workspace-folder.ts'
import { openAbout } from './about-dialog.ts'
import { expect, test } from './fixtures.ts'
import { e2eRepositoryRoot, type OrreryTestApp } from './orrery.ts'
import { AppPageObject } from './panes.ts'

const marker = '// written by somebody else'
const retry = path.join(e2eRepositoryRoot, 'patterns', 'retry')
const readShipped = (file: string): string => readFileSync(path.join(retry, file), 'utf8')
const foreignShop = `${readShipped('services/shop.ts')}${marker}\n`

const getApprovalBar = (page: Page): Locator => page.getByRole('region', { name: 'View only' })
const getReplayStatus = (page: Page): Locator => page.locator('.replay-line [role="status"]')

/** Saves a run of the retry lab with modified code, as another user would. */
function saveForeignReplay({ folder }: OrreryTestApp): string {
  const code = path.join(folder, 'code')
  const file = path.join(folder, 'friend.orrery')
  mkdirSync(code)
  writeFileSync(path.join(code, 'shop.ts'), foreignShop)
  const cli = path.join(e2eRepositoryRoot, 'out', 'workers', 'cli.js')
  const args = ['run', 'retry', '--variant', 'pattern', '--code', code, '--json', '--save', file]
  execFileSync(process.execPath, [cli, ...args], { stdio: 'ignore' })
  return file
}

async function importFiles(page: Page, files: Record<string, string>): Promise<void> {
  await openAbout(page)
  const buffer = Buffer.from(JSON.stringify({ orrery: 'data', format: 1, files }))
  const loaded = page.waitForEvent('load')
  await new AppPageObject(page).chooseFile(
    { name: 'data.json', mimeType: 'application/json', buffer },
    () => page.getByRole('button', { name: 'Import data' }).click(),
  )
  await page.getByRole('button', { name: /^Import \d+ files$/ }).click()
  await page.getByRole('button', { name: 'Close and reload' }).click()
  await loaded
}

async function expectReadOnly(panes: AppPageObject): Promise<void> {
  const { page } = panes
  await panes.focusEditor()
  await page.keyboard.type('x')
  await expect(page.getByText('You can edit this code after you approve it.').first()).toBeVisible()
}

test('consent: a replay with code is view-only until its code is approved', async ({ orrery }) => {
  orrery.preferExplore()
  const file = saveForeignReplay(orrery)
  const { events } = JSON.parse(readFileSync(file, 'utf8'))
  const page = await orrery.open('#load-balancer')
  const panes = new AppPageObject(page)
  const bar = getApprovalBar(page)
  const status = getReplayStatus(page)
  const open = () => panes.chooseFile(file, () => page.keyboard.press('ControlOrMeta+O'))
  await panes.waitForLab()

  await test.step('the panes show the recorded events', async () => {
    await open()
    await expect(bar).toContainText('can do anything that your own programs can do')
    await expect(status).toHaveText('Original run, as recorded')
    await expect.poll(async () => (await panes.event()).of).toBe(events)
    await expect(page.locator('.checks > li').first()).toBeVisible()
    await panes.dragTo(0.4)
    expect((await panes.event()).at).toBeLessThan(events)
    for (const tab of ['Charts', 'Trace', 'Log', 'Compare']) {
      await panes.show(tab)
    }
  })

  await test.step('neither typing nor Run approves the code', async () => {
    await expectReadOnly(panes)
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(page.getByText(/has not been approved/).first()).toBeVisible()
    expect(readdirSync(path.join(orrery.dataFolder, 'workspace'))).toEqual([])
    await bar.getByRole('button', { name: 'Close replay' }).click()
    await expect(bar).toHaveCount(0)
    await expect(page.locator('.variant[data-variant=pattern]')).toBeVisible()
  })

  await test.step('the diff leads to the approval, by keyboard', async () => {
    await open()
    await bar.getByRole('button', { name: 'View code' }).press('Enter')
    const dialog = page.getByRole('dialog', { name: 'Code that needs your approval' })
    await expect(dialog.locator('.added')).toHaveText(`+ ${marker}`)
    await expect(dialog.locator('.consent-files')).toBeFocused()
    await page.keyboard.press('Tab')
    await expect(dialog.getByRole('button', { name: 'Run their code' })).toBeFocused()
    await page.keyboard.press('Enter')
    await expect(status).toHaveText('replayed: identical')
    await expect(bar).toHaveCount(0)
  })

  await test.step('the approval survives a restart', async () => {
    await orrery.quit()
    const next = new AppPageObject(await orrery.open('#retry'))
    await next.waitForLab()
    await next.chooseFile(file, () => next.page.keyboard.press('ControlOrMeta+O'))
    await expect(getReplayStatus(next.page)).toHaveText('replayed: identical')
  })
})

test('consent: imported labs, workspace files, and cards wait for approval', async ({ orrery }) => {
  orrery.preferExplore()
  const data = orrery.dataFolder
  const names = readdirSync(retry, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(ts|md|patch)$/.test(name))
    .map((name) => name.replaceAll(path.sep, '/'))
  const labFiles = (id: string) => ({
    ...Object.fromEntries(names.map((name) => [`labs/${id}/${name}`, readShipped(name)])),
    [`labs/${id}/lab.ts`]: `${readShipped('lab.ts')}${marker} in ${id}\n`,
  })
  const replay = JSON.parse(readFileSync(saveForeignReplay(orrery), 'utf8'))
  const { variant, scenario, seed, fingerprint } = replay
  const code = { 'shop.ts': `${foreignShop}// on a card\n` }
  const settings = { variant, scenario, seed, knobs: {}, faults: [] }
  const run = { ...settings, code, fingerprint, event: 5, check: 'A check' }
  const card = { lab: 'retry', question: 'What breaks next?', answer: 'Nothing.', run }
  const page = await orrery.open('#/labs')
  const panes = new AppPageObject(page)
  const bar = getApprovalBar(page)
  const go = (hash: string) => page.evaluate((to) => location.assign(to), hash)
  await importFiles(page, {
    ...labFiles('my-retry'),
    ...labFiles('my-retry-2'),
    [`${getWorkspaceFolder('retry')}/shop.ts`]: foreignShop,
    'cards.jsonl': `${JSON.stringify(card)}\n`,
  })

  await test.step('the Labs page lists the pending labs', async () => {
    await expect(page.getByRole('navigation', { name: 'Labs' })).toContainText('Your labs')
  })

  await test.step('one lab is discarded', async () => {
    await go('#my-retry-2')
    await bar.getByRole('button', { name: 'Discard lab' }).click()
    await expect(page.getByRole('navigation', { name: 'Labs' })).toBeVisible()
    expect(readdirSync(path.join(data, 'bin'))).toEqual(['my-retry-2'])
  })

  await test.step('the other lab is read, approved, and run', async () => {
    await go('#my-retry')
    await expect(bar).toContainText('This lab contains imported code')
    await expectReadOnly(panes)
    await bar.getByRole('button', { name: 'View code' }).click()
    const dialog = page.getByRole('dialog')
    await expect(dialog.locator('.added')).toHaveText(`+ ${marker} in my-retry`)
    // A description is cached only after a lab process has evaluated the lab.
    expect(existsSync(path.join(data, 'cache', 'descriptions.json'))).toBe(false)
    await dialog.getByRole('button', { name: 'Approve their code' }).click()
    await expect(bar).toHaveCount(0)
    await panes.waitForLab()
    await panes.run()
  })

  await test.step('workspace files are discarded, and Undo does not approve them', async () => {
    await go('#retry')
    await expect(bar).toContainText('Your workspace for this lab')
    await expectReadOnly(panes)
    await bar.getByRole('button', { name: 'Discard files' }).click()
    await expect(bar).toHaveCount(0)
    // Until this notice appears, Undo can still belong to the lab that was discarded earlier.
    await expect(page.getByText('The imported files were discarded.')).toBeVisible()
    await page.getByRole('button', { name: 'Undo' }).click()
    await bar.getByRole('button', { name: 'Discard files' }).click()
    await expect(bar).toHaveCount(0)
    await expect.poll(() => readdirSync(path.join(data, getWorkspaceFolder('retry')))).toEqual([])
  })

  await test.step('a card asks before it runs its code', async () => {
    await page.getByRole('button', { name: 'Follow lesson' }).click()
    await page.getByRole('tab', { name: /^Cards/ }).click()
    // The user's cards follow the lab's cards, and the list wraps around.
    await page.getByRole('button', { name: 'Previous card' }).click()
    await expect(bar).toContainText('This card contains imported code')
    await bar.getByRole('button', { name: 'Run their code' }).click()
    await page.getByRole('button', { name: 'Show the run' }).click()
    await page.getByRole('button', { name: 'Code', exact: true }).click()
    await expect(panes.bar.getByText('Replay', { exact: true })).toBeVisible()
  })
})

test('consent: the app asks once about code without a consent folder', async ({ orrery }) => {
  orrery.adoptsDataFolder = false
  orrery.preferExplore()
  const source = path.join(e2eRepositoryRoot, 'patterns/retry')
  const lab = path.join(orrery.dataFolder, 'labs/my-retry')
  cpSync(source, lab, { recursive: true })
  writeFileSync(path.join(lab, 'services/shop.ts'), foreignShop)
  const page = await orrery.open('#my-retry', { viewport: { width: 1366, height: 768 } })
  const dialog = page.getByRole('dialog', { name: 'Is the code in this data folder your own?' })
  await expect(dialog.getByRole('button', { name: 'Review it first' })).toBeFocused()
  const loaded = page.waitForEvent('load')
  await dialog.getByRole('button', { name: 'It is all my own' }).click()
  await loaded
  await new AppPageObject(page).run()
  await expect(dialog).toBeHidden()
  await expect(getApprovalBar(page)).toBeHidden()
})
