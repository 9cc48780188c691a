/** Opens the data of the latest release, and of a sample of the others, in the packaged app. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { type ApiClient, type ApiTransport, createApiClient } from '../../app/contract/client.ts'
import { unpackReviews } from '../../app/progress/study/review-table.ts'
import { sampleEvery } from '../support/test-scope.ts'
import { expect, desktopTest as test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'

type DataFiles = Readonly<Record<string, string>>

const sampleFolders = {
  '5028829': '.',
  '57951d8': '57951d8',
  '2c0eb50f': '2c0eb50f',
  '84fae8aa': '84fae8aa',
  '3ea13a43': '3ea13a43',
  dce8cdc63: 'dce8cdc63',
  '374ebc343': '374ebc343',
  '03c592178': '03c592178',
  d54be2ef9: 'd54be2ef9',
  '2c780dbf5': '2c780dbf5',
  '98abd0a53': '98abd0a53',
}
const releases = Object.entries(sampleFolders)
const latestRelease = releases.at(-1)!
/** `tests/compatibility` opens the files, the replays, and the export of every release. */
const testedReleases = [...sampleEvery(5, releases.slice(0, -1)), latestRelease]
/** Opening a lab or repeating a run rewrites these files. */
const rewrittenFiles = /^(cache\/|consent\/|(history|preferences|progress|revisions)\.json)/

/** Calls the backend through the page, and leaves its events to the page. */
const connect = (page: Page): ApiClient =>
  createApiClient({
    call: (...args) =>
      page.evaluate(
        (args) => (window as unknown as { orrery: ApiTransport }).orrery.call(...args),
        args,
      ),
    receive: () => {},
  })

async function expectRecordsAndCode(client: ApiClient, stored: DataFiles): Promise<void> {
  const countLines = (file: string) => stored[file]?.trim().split('\n').length ?? 0
  const { reviews: table, cards } = await client.study()
  const reviews = unpackReviews(table)
  expect(reviews).toHaveLength(countLines('reviews.jsonl'))
  expect(cards.filter(({ run, source }) => run ?? source)).toHaveLength(countLines('cards.jsonl'))
  expect((await client.listMarks()).marks).toHaveLength(countLines('marks.jsonl'))
  expect((await client.listNotebooks()).notebooks).toHaveLength(countLines('notebook-files.jsonl'))
  expect((await client.pastRuns({})).runs).toHaveLength(countLines('history.jsonl'))
  const savedRuns = Object.keys(stored).filter((name) => name.startsWith('runs/'))
  expect((await client.keptReplays()).replays).toHaveLength(savedRuns.length)
  for (const lab of Object.keys(JSON.parse(stored['answers.json'] ?? '{}')))
    expect(Object.keys((await client.openLab({ lab })).answers), lab).toHaveLength(1)
  for (const [name, text] of Object.entries(stored)) {
    const lab = /^(?:workspace|answers)\/([^/@]+)/.exec(name)?.[1]
    if (lab === undefined || /\/variant\.txt$|\.start$/.test(name)) continue
    const { workspaces } = await client.openLab({ lab })
    const texts = Object.values(workspaces).flatMap(Object.values)
    for (const { id } of (await client.listEarlierWork({ lab })).items)
      texts.push(...Object.values((await client.readEarlierWork({ lab, id })).files))
    expect(texts, name).toContain(text)
  }
}

async function expectProgress(client: ApiClient, stored: DataFiles): Promise<void> {
  const parseLines = (file: string): Record<string, unknown>[] =>
    (stored[file]?.trim().split('\n') ?? []).map((line) => JSON.parse(line))
  const { guides = [], courses = [] } = await client.catalogue()
  const answers = parseLines('guides.jsonl').filter(({ kind }) => kind === 'answer')
  expect(guides.reduce((sum, { answered }) => sum + answered, 0)).toBe(answers.length)
  const lastRead = parseLines('courses.jsonl').findLast(({ kind }) => kind === 'position')
  if (lastRead) expect(courses.map(({ position }) => position?.section)).toContain(lastRead.section)
  for (const [name, text] of Object.entries(stored)) {
    const challenge = /^boards\/(.+)\/board\.json$/.exec(name)?.[1]
    if (challenge === undefined) continue
    const { board } = await client.openBoard({ challenge })
    const { model, ...parts } = JSON.parse(text)
    // The file of an own design names its tables and steps by other keys than the opened board.
    expect(board).toMatchObject(model ? { model, system: parts.system } : parts)
    if (model) continue
    expect((await client.challengeProgress({ challenge })).passedStages).toBeGreaterThan(0)
    const { records } = await client.openInterviews({ challenge })
    expect(records).toMatchObject(parseLines('interviews.jsonl'))
  }
}

async function expectPages(panes: AppPageObject, stored: DataFiles): Promise<void> {
  const { page } = panes
  const visit = async (address: string) => {
    await panes.showPage('Labs')
    await page.evaluate((hash) => location.assign(hash), `#${address}`)
  }
  for (const [name, text] of Object.entries(stored)) {
    const [folder, lab, exercise] = name.replace(/@\d+|\.md$/, '').split('/')
    if (folder === 'notes') {
      await visit(`${lab}?layout=read`)
      await panes.chooseInLabMenu('My note')
      await expect(page.locator('.own-note')).toContainText(text.match(/\p{L}{4,}/gu)!.at(-1)!)
    } else if (folder === 'answers' && !/^(variant|experiment)--/.test(exercise!)) {
      if (!JSON.parse(stored['exercises.json'] ?? '{}')[lab!]?.[exercise!]) continue
      await visit(`${lab}?exercise=${exercise}`)
      await expect(page.locator('[data-exercise]')).toContainText(/solved/i)
    } else if (folder === 'labs' && name.endsWith('/lab.ts')) {
      await visit(`${lab}?layout=read`)
      await expect(page.locator('figure[data-run]')).toBeVisible()
    } else if (/^(workspace.*system\.ts|boards.*board\.json)$/.test(name)) {
      await visit(folder === 'boards' ? `challenge-${lab}` : lab!)
      const control = lab!.includes('own-') ? /^Check$/ : /^Stage [24] of 4/
      await expect(page.getByRole('button', { name: control })).toBeVisible()
      // The rate limiter has no database, and in one release, the user has renamed its service.
      const machine = ['Edge Service', 'main', 'cache'].find((it) => text.includes(it))!
      const architecture = page.getByRole('region', { name: 'Architecture' })
      await expect(architecture).toContainText(machine)
    }
  }
}

function expectFiles(dataFolder: string, files: DataFiles): void {
  for (const [name, text] of Object.entries(files))
    if (!rewrittenFiles.test(name))
      expect(readFileSync(path.join(dataFolder, name), 'utf8'), name).toContain(text)
}

export function defineReleasedDataTests(env: Readonly<Record<string, string>>): void {
  for (const [release, name] of testedReleases)
    test(`opens the data of release ${release}`, async ({ orrery }) => {
      const samples = path.join(e2eRepositoryRoot, 'tests/compatibility', name)
      const read = (file: string) => readFileSync(path.join(samples, file), 'utf8')
      const stored: DataFiles = JSON.parse(read('data-folder.json'))
      for (const [file, text] of Object.entries(stored)) {
        mkdirSync(path.join(orrery.dataFolder, path.dirname(file)), { recursive: true })
        writeFileSync(path.join(orrery.dataFolder, file), text)
      }
      const panes = new AppPageObject(await orrery.open('', { env, reducedMotion: 'reduce' }))
      await expectRecordsAndCode(connect(panes.page), stored)
      await expectProgress(connect(panes.page), stored)
      await expectPages(panes, stored)

      for (const file of readdirSync(samples).filter((file) => file.endsWith('.orrery')))
        await test.step(file, async () => {
          expect(await orrery.spawn({ args: [path.join(samples, file)] }).ended).toBe(0)
          const status = panes.page.locator('.replay-line', { hasText: file })
          const verdict = status.getByText(/identical|The new run|cannot be repeated|not ended/)
          const approval = panes.page.getByRole('button', { name: 'Run their code' })
          await status.waitFor()
          await verdict.or(approval).waitFor()
          if (await approval.isVisible()) await approval.click()
          await verdict.waitFor()
          const { rows, events } = JSON.parse(read(file))
          if (rows) await expect.poll(async () => (await panes.event()).of).toBe(events)
          else await expect(status).toContainText(/identical|original run is unavailable/)
        })
      await orrery.quit()
      expectFiles(orrery.dataFolder, stored)

      if (release !== latestRelease[0]) return
      const dataFolder = path.join(orrery.folder, 'imported')
      const client = connect((await orrery.launch({ env, dataFolder })).page)
      await client.uploadImport({ offset: 0, bytes: new TextEncoder().encode(read('export.json')) })
      expect((await client.previewImport()).rejected).toEqual([])
      while ((await client.applyImport({})).remaining > 0);
      await orrery.quit()
      expectFiles(dataFolder, JSON.parse(read('export.json')).files)
    })
}
