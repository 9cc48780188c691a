// @module-tag real-time
/** A learner solves an exercise in another language, and the window shows each result. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { runShell } from '../live/run-shell.ts'
import { findAxeViolations } from './axe.ts'
import { expect, isolatedTest as test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'

const program = path.join(e2eRepositoryRoot, 'tests/live/programs/order.mjs')
const canRunPrograms = process.platform !== 'win32'

test('Solve writes a starter, and follows the checks of the program', async ({ orrery }) => {
  test.skip(!canRunPrograms, 'Outside programs need Linux or macOS.')
  const page = await orrery.open('#transactional-outbox?layout=solve&exercise=build-the-outbox', {
    viewport: { width: 1366, height: 768 },
    env: { HOME: orrery.folder },
  })
  const folder = path.join(orrery.folder, 'Orrery', 'transactional-outbox-python')
  const file = path.join(folder, 'result.json')
  const result = page.getByRole('region', { name: 'Result' })
  await page.getByRole('button', { name: 'Python' }).click()
  await expect(page.getByRole('region', { name: 'Your program' })).toContainText('POST /orders')
  await page.getByRole('button', { name: 'Create folder' }).click()
  await expect(result).toContainText('No result yet')
  expect(existsSync(path.join(folder, 'main.py'))).toBe(true)

  // The displayed command runs as copied, but with a program that needs no Python.
  const command = await page.locator('.program-box code').last().innerText()
  const check = (start: string) =>
    runShell(`cd '${folder}' && ${command.replace(/"[^"]*"/, `"${start}"`)}`)

  await test.step('a program that does not start has no verdict', async () => {
    await check('echo Oops; false')
    await expect(result).toContainText('No verdict. The program exited with code 1')
    await expect(result.getByRole('region', { name: /output/ })).toContainText('Oops')
  })

  await test.step('a dual write fails with its history', async () => {
    const ended = check(`node ${program} dual-write`)
    await expect(result).toContainText('in real time')
    await ended
    await expect(result).toContainText(/is stored, but 0 events were published/)
    await expect(result.locator('.story')).toContainText('only by the value')
    await expect(page.locator('.solve-checklist [data-state=failed]')).not.toHaveCount(0)
    expect(await findAxeViolations(page, { within: '.solve' })).toEqual([])
    await result.getByRole('button', { name: 'Step through it' }).click()
    await expect(page.locator('.replay-line')).toContainText('identical')
    await expect(page.getByRole('button', { name: 'Whole run', pressed: true })).toBeVisible()
    // The program has no lines, and those of another service would seem to be its own.
    const followed = page.locator('.trace-request')
    await expect(page.locator('.step-bar')).toContainText('Next event')
    await expect(followed).toContainText('POST /orders')
    for (let count = 0; count < 80; count++) {
      await page.getByRole('button', { name: 'Next event' }).last().press('Enter')
      expect(await followed.innerText()).not.toContain('Startup')
    }
    await expect(page.locator('.answer-bar')).toContainText('your program, which replaced order')
    await expect(page.getByRole('toolbar', { name: 'Run' })).not.toContainText('Variant')
    await page.getByRole('tab', { name: /^Code/ }).click()
    await expect(page.getByText('This file did not run.')).toBeVisible()
    await page.getByRole('button', { name: 'Back to the exercise' }).click()
  })

  await test.step('a pass solves the exercise', async () => {
    // A pass takes ten runs in real time, which the tests of the command line cover.
    const failed = JSON.parse(readFileSync(file, 'utf8'))
    const report = {
      ...failed.report,
      verdict: { result: 'passed' },
      story: null,
      requirements: [],
    }
    writeFileSync(file, JSON.stringify({ ...failed, report }))
    await expect(result).toContainText(/All \d+ runs passed/)
    await expect(page.locator('.solve-solved')).toContainText('Solved')
  })

  await test.step('a damaged result is named, and TypeScript is still there', async () => {
    const passed = JSON.parse(readFileSync(file, 'utf8'))
    const report = { ...passed.report, story: { rows: [{}] } }
    writeFileSync(file, JSON.stringify({ ...passed, report }))
    await expect(result).toContainText('is not a result of this exercise')
    await page.getByRole('button', { name: 'TypeScript' }).click()
    await expect(page.getByRole('button', { name: /^Check my solution/ })).toBeVisible()
  })
})
