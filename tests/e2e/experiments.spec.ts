/** A learner writes the experiments of the notes, one after another, in one data folder. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { formatCourseUrlHash } from '../../app/content/course/course-url.ts'
import { findNoteRun } from '../../app/content/course/find-lesson-block.ts'
import { locatePanes } from '../../app/content/course/verify-panes.ts'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import { readCourseChapters } from '../../workers/read-courses.ts'
import { readLabCharts } from '../../workers/read-lab-charts.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { findAxeViolations } from './axe.ts'
import { expect, test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'
import { waitTimeoutMs } from './waits.ts'

const viewport = { width: 1280, height: 720 }
const folder = path.join(e2eRepositoryRoot, 'patterns')

/** The thorough suite has all experiments. The notes on sagas change the same variant in turn. */
function listExperiments(listsAll = process.env.ORRERY_SUITE === 'thorough') {
  return readCourseChapters(folder)
    .flatMap(({ course, id, notes }) => notes.map((note) => ({ course, chapter: id, note })))
    .filter(({ note }) => /^(build:|-) /m.test(note.panes ?? ''))
    .filter(({ chapter }, index) => listsAll || chapter === 'sagas' || index % 45 === 0)
    .flatMap(({ note, ...place }) => {
      const lab = readLabFiles(folder, note.lesson!.lab)
      const variant = findNoteRun(note)!.variant!
      const located = locatePanes(note.panes, lab.files, variant, readLabCharts(folder, lab.id))
      if (typeof located === 'string') throw new Error(located)
      const files = { ...resolveVariantFiles(lab.files, variant), ...located.code }
      const address = formatCourseUrlHash({ ...place, section: note.id })
      const solution = located.start && files[located.start.file]!
      return { address, title: note.title, solution }
    })
}

async function openExperiment(page: Page, title: string, name: string): Promise<void> {
  const note = page.locator('.course-note.current').and(page.getByLabel(title, { exact: true }))
  const button = note.getByRole('button', {
    name: name === 'Write it' ? /Write it|Open your code/ : name,
  })
  const answer = note.getByRole('button', { name: 'Show the answer' })
  await expect(answer.or(button).first()).toBeVisible()
  if (await answer.isVisible()) await answer.click()
  await button.click()
  if (name === 'Write it') await expect(page.locator('.monaco-editor:focus-within')).toHaveCount(1)
}

test('every solution is done, whatever was written before it', async ({ orrery }) => {
  const experiments = listExperiments()
  test.setTimeout(experiments.length * waitTimeoutMs)
  const page = await orrery.open('#/', { viewport })
  const verdict = page.locator('.result-verdict')
  for (const { address, title, solution } of experiments) {
    await test.step(address, async () => {
      await page.evaluate((hash) => location.assign(hash), address)
      await openExperiment(page, title, solution ? 'Write it' : 'Show the change')
      // Otherwise, the previous note's verdict could satisfy the assertions below.
      await expect(verdict.filter({ hasText: /^Done/ })).toHaveCount(0)
      if (solution) {
        await new AppPageObject(page).pasteFile(solution)
        // Monaco applies a paste asynchronously, so an immediate run would use the starting code.
        const reset = page.locator('.excerpt-head').getByRole('button', { name: 'Reset' })
        await expect(reset).toBeEnabled()
        await page.keyboard.press('ControlOrMeta+Enter')
      } else await page.locator('.suggestion-head').getByText('Run this change').click()
      await expect(verdict).toHaveText(/^(Done|Still fails|Not the expected)/)
      expect.soft(await verdict.innerText(), address).toMatch(/^Done/)
      // Only a run of exactly the suggested code states the result without this label.
      await expect(page.locator('.result-headline')).toBeVisible()
      expect
        .soft(await page.locator('.edit-numbers').innerText(), address)
        .not.toContain('With the suggested change')
    })
  }
})

test('a draft gets a true verdict, and survives the hint, a reset, and a restart', async ({
  orrery,
}) => {
  const address = '#/courses/cloud-patterns/load-balancing?section=why-balance-load'
  const page = await orrery.open(address, { viewport })
  const panes = new AppPageObject(page)
  const verdict = page.locator('.result-verdict')
  const press = (name: string) => page.getByRole('button', { name, exact: true }).last().click()
  const runWith = async (code: string) => {
    await page.keyboard.press('Shift+Home')
    await page.keyboard.insertText(code)
    await page.keyboard.press('ControlOrMeta+Enter')
  }
  await openExperiment(page, 'Why balance load', 'Write it')
  await panes.expectCode('// Your turn')
  const guess = (shown: Page) => shown.getByRole('textbox', { name: 'Your guess' }).last()
  await guess(page).fill('Fewer errors')
  // The note leaves the window, and the reader looks at the position only after a pause.
  const text = page.locator('.course-notes > article')
  await text.evaluate((element) => element.scrollTo(0, element.scrollHeight))
  await page.waitForTimeout(500)
  await expect(page).toHaveURL(/why-balance-load$/)
  await page.locator('.monaco-editor textarea, .monaco-editor .native-edit-context').first().focus()
  await expect(page.locator('.course-stage')).not.toContainText(/setHealthy\(server,\sfalse/)

  await runWith('setHelthy(server, false)')
  await expect(verdict).toContainText('Still fails')
  for (const part of [verdict, page.locator('.edit-exception')])
    await expect(part).toBeInViewport({ ratio: 1 })
  expect((await page.locator('.code-view').boundingBox())!.height / 20).toBeGreaterThanOrEqual(16)
  expect(await findAxeViolations(page, { within: '.run-result' })).toEqual([])

  // This fails fewer requests than the solution, but it also removes a server that only pauses.
  await runWith('setHealthy(server, false)')
  await expect(verdict).toContainText(/^Not done yet.*missed one health check and then/)
  const furtherRun = page.locator('.result-row', { hasText: 'Pause and server failure' })
  await expect(furtherRun).toContainText('misses only one health check stays in rotation')
  await expect(furtherRun).toBeInViewport({ ratio: 1 })
  await furtherRun.getByRole('button', { name: 'Show it' }).click()
  await expect(verdict).toContainText(/^Not done yet.*This verdict uses the section’s settings/)
  await expect(furtherRun).toHaveCount(0)
  await page.locator('.monaco-editor textarea, .monaco-editor .native-edit-context').first().focus()

  await runWith('setHealthy(server, ++server.failedChecks < 2)')
  await expect(verdict).toContainText('Done')
  // This removes the server, but far too late.
  const halfFix = 'setHealthy(server, ++server.failedChecks < 5)'
  await runWith(halfFix)
  await expect(verdict).toContainText('Still fails')

  const hint = page.locator('.course-note.current .course-try-hint')
  await expect(hint.getByText('setHealthy')).toBeHidden()
  await hint.getByText('Hint').click()
  await expect(hint.getByText('setHealthy')).toBeVisible()

  await press('Show the change')
  await press('Run this change')
  await expect(verdict).toContainText('Done')
  await press('Edit this code')
  await panes.expectCode('server.failedChecks += 1')
  await openExperiment(page, 'Why balance load', 'Write it')
  await panes.expectCode(halfFix)
  await press('Reset')
  await expect(panes.lines).not.toContainText('++server')
  await panes.expectCode('// Your turn')
  await press('Undo')
  await panes.expectCode(halfFix)

  await orrery.quit()
  const reopened = await orrery.open(address, { viewport })
  await expect(guess(reopened)).toHaveValue('Fewer errors')
  await openExperiment(reopened, 'Why balance load', 'Write it')
  await new AppPageObject(reopened).expectCode(halfFix)
})

test('a draft and a pass of 0.10.0 open and count after the task has changed', async ({
  orrery,
}) => {
  const sample = path.join(e2eRepositoryRoot, 'tests/compatibility/98abd0a53/experiments.json')
  const files: Record<string, string> = JSON.parse(readFileSync(sample, 'utf8')).dataFolder
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(orrery.dataFolder, name)
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  const address = '#/courses/cloud-patterns/transactional-outbox?section=the-dual-write-problem'
  const page = await orrery.open(address, { viewport })
  const panes = new AppPageObject(page)
  await openExperiment(page, 'The dual-write problem', 'Write it')
  await expect(page.locator('.course-note.current')).toContainText('Solved')
  await panes.expectCode('Replace these two placeholders')
  await expect(page.locator('.result-verdict')).toHaveText(/^Done/)

  await page.locator('.excerpt-head').getByRole('button', { name: 'Reset' }).click()
  await panes.expectCode('Shipping never hears of this order')
  await expect(page.locator('.course-note.current')).toContainText('Solved')
})

test('a forgotten await is not done, and an expected failure is explained', async ({ orrery }) => {
  const address = '#/courses/large-scale-systems/architectural-patterns?section=cqrs'
  const page = await orrery.open(address, { viewport })
  const verdict = page.locator('.result-verdict')
  const outcome = page.locator('.edit-outcome')
  const runWith = async (code: string) => {
    await page.keyboard.press('Shift+Home')
    await page.keyboard.insertText(code)
    await page.keyboard.press('ControlOrMeta+Enter')
  }
  await openExperiment(page, 'CQRS', 'Write it')

  await runWith('recordEvent(client, order)')
  await expect(verdict).toHaveText(/^Not done yet\. Line \d+ of reviews\.ts is missing an await/)
  await expect(outcome.locator('.edit-numbers')).toBeAttached()
  await expect(outcome.locator('.result-headline')).toHaveCount(0)

  await runWith('await recordEvent(client, Number(order))')
  await expect(verdict).toHaveText(/^Done/)
  await expect(outcome.locator('.result-headline')).toBeVisible()
  await expect(outcome).toContainText('With the suggested change: It takes')
  await expect(outcome).toContainText('got status 404. This is expected')
})

test('a change that is too small is compared with the suggested one', async ({ orrery }) => {
  const page = await orrery.open(
    '#/courses/cloud-patterns/load-balancing?section=implementation-techniques',
    {
      viewport,
    },
  )
  await openExperiment(page, 'Implementation techniques', 'Write it')
  await page.keyboard.press('End')
  await page.keyboard.press('Shift+Home')
  await page.keyboard.insertText('await channel.prefetch(5)')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.locator('.result-verdict')).toContainText(
    'The suggested change makes this requirement fail, but your code still meets it: The slow',
  )
})

test('an answer that fails in another scenario is not done', async ({ orrery }) => {
  const page = await orrery.open('#/courses/cloud-patterns/load-balancing?section=autoscaling', {
    viewport,
  })
  await openExperiment(page, 'Autoscaling', 'Write it')
  await page.keyboard.press('End')
  await page.keyboard.press('Shift+Home')
  await page.keyboard.insertText('const size = Math.min(...recommendations)')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.locator('.result-verdict')).toHaveText(/^Not done yet/)
  await expect(page.locator('.result-row', { hasText: 'Show it' })).toBeVisible()
  await expect(page.locator('.course-note.current')).not.toContainText('Solved')
})

test('an answer with a race is not done, and a pass says what was tried', async ({ orrery }) => {
  const address = '#/courses/large-scale-systems/availability?section=failure-detection'
  const page = await orrery.open(address, { viewport })
  const verdict = page.locator('.result-verdict')
  const { solution } = listExperiments(true).find((it) => it.address === address)!
  const panes = new AppPageObject(page)
  const runWith = async (code: string, title: string, shown: string) => {
    // Monaco applies a paste asynchronously, and then shows the end of the file.
    await panes.pasteFile(`${code}// ${title}`)
    await expect(panes.lines).toContainText(title)
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(verdict).toContainText(shown)
  }
  await openExperiment(page, 'Failure detection', 'Write it')

  const testFirst = `const current = await db.query('select from leadership where term = $1', [term])
  if (current.rowCount === 0) return { ok: false }`
  const racy = solution!
    .replace(/\/\/ Fencing: one.*\n.*/, () => testFirst)
    .replace(/select \$1, \$2, term from leadership.*/, () => 'values ($1, $2, $3)')
  await runWith(racy, 'Racy', 'Not done yet.')
  const race = page.locator('.result-row', { hasText: 'Another order of the same requests' })
  await expect(race).toBeInViewport({ ratio: 1 })
  await race.getByRole('button', { name: 'Show it' }).click()
  await expect(verdict).toContainText(/^Not done yet.*This verdict uses the section’s settings/)
  await expect(race).toHaveCount(0)
  await page.locator('.monaco-editor textarea, .monaco-editor .native-edit-context').first().focus()

  await runWith(solution!.replace('for share', 'for update'), 'Locked', 'Done.')
  await expect(verdict).toContainText(/The search for races tried \d+ orders?/)
})
