/** Tests the packaged app as a user without Node.js or PostgreSQL would use it. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import manifest from '../../package.json' with { type: 'json' }
import { readLabRecords } from '../labs/verification/lab-records.mjs'
import { exportAllData, openAbout } from './about-dialog.ts'
import { packagedApp } from './electron.ts'
import { ExercisePageObject } from './exercise-page.ts'
import { expect, desktopTest as test } from './fixtures.ts'
import { e2eRepositoryRoot } from './orrery.ts'
import { AppPageObject } from './panes.ts'
import { defineReleasedDataTests } from './released-data.ts'
import { canOperateSystemDialogs, chooseInSystemDialog } from './system-dialog.ts'
import { TestProcess } from './test-process.ts'

const hasProcessGroups = process.platform !== 'win32'
const withoutPrograms = { PATH: '', ORRERY_POSTGRES: '', ORRERY_SYSTEM_POSTGRES: '0' }

const readLabFile = (file: string): string =>
  readFileSync(path.join(e2eRepositoryRoot, 'patterns', file), 'utf8')

/** Starts a command in `folder`, without a display and in its own process group. */
function startCommand(folder: string, args: string, environment = {}): TestProcess {
  const { DISPLAY: _x11, WAYLAND_DISPLAY: _wayland, FORCE_COLOR: _, ...inherited } = process.env
  const env = { ...inherited, ...withoutPrograms, ...environment }
  const options = { cwd: folder, env, detached: hasProcessGroups }
  return new TestProcess(
    process.platform === 'win32'
      ? spawn(`"${path.dirname(packagedApp!)}\\orrery.cmd" ${args}`, { ...options, shell: true })
      : spawn(packagedApp!, args.split(' '), options),
  )
}

/** Runs a command, checks its exit code, and returns its output. */
async function runCommand(folder: string, args: string, exitCode = 0): Promise<string> {
  const command = startCommand(folder, args)
  expect(await command.ended, command.output).toBe(exitCode)
  // On Windows, Electron starts its output with an empty line.
  return process.platform === 'win32' ? command.output.trimStart() : command.output
}

/** Lists the processes of a group, except those that have ended and wait for their parent. */
const listProcessGroup = (group: number): string[] =>
  execFileSync('ps', ['-A', '-o', 'pgid=,stat=,comm='], { encoding: 'utf8' })
    .split('\n')
    .filter((line) => new RegExp(`^\\s*${group}\\s+[^Z\\s]`).test(line))

function defineWindowTest(): void {
  test('supports a study session', async ({ orrery, getDisplay }) => {
    const orderService = readLabFile('transactional-outbox/services/order.ts')
    const exportFile = path.join(orrery.folder, 'export.json')
    orrery.preferExplore()
    const first = await orrery.launch({ env: withoutPrograms })
    const { page } = first
    const panes = new AppPageObject(page)

    await test.step('read a lesson', async () => {
      await panes.open('transactional-outbox')
      await expect(panes.note.getByRole('heading', { level: 1 })).toHaveText('Transactional outbox')
      const time = page.locator('.transport .readout b')
      const start = await time.innerText()
      await page.keyboard.press('j')
      await expect(time).not.toHaveText(start)
      await panes.note
        .getByRole('button', { name: /^Show the answer/ })
        .first()
        .click()
    })

    await test.step('edit a service and run it', async () => {
      await panes.variant('pattern')
      await panes.caretAfter('update outbox set sent_at')
      await panes.replaceCode(`${orderService}\nconsole.log('My edit ran.')\n`)
      await page.keyboard.press('ControlOrMeta+Enter')
      await expect(panes.bar.getByRole('button', { name: /^Variant to run/ })).toContainText(
        'Your code',
      )
      await panes.waitForRunEnd()
      await panes.show('Log')
      await expect(page.getByRole('tabpanel', { name: /^Log/ })).toContainText('My edit ran.')
    })

    await test.step('solve an exercise', async () => {
      const ordering = readLabFile('bounded-contexts/services/ordering.ts')
      await panes.open('bounded-contexts')
      const exercise = new ExercisePageObject(panes, 'translate-stock')
      await exercise.enter()
      await exercise.typeAnswer(
        ordering
          .replace('onHand: number', 'onHand: number; reserved: number; damaged: number')
          .replace('stock.onHand', 'stock.onHand - stock.reserved - stock.damaged'),
      )
      expect(await exercise.grade()).toMatch(/Solved\. All \d+ runs passed/)
      await exercise.leave()
    })

    await test.step('run Cypher in a course', async () => {
      await page.evaluate(() => {
        location.hash = '#/courses/large-scale-systems/data-storage?section=graph-databases'
      })
      const block = page.locator('.course-note.current .note-sql').last()
      await block.getByRole('button', { name: 'Run SQL' }).click()
      await expect(block).toContainText('Cleo')
    })

    await test.step('run the ACID lab', async () => {
      await panes.open('acid-transactions')
      await panes.variant('pattern')
      await panes.run()
      await panes.show('Requirements')
      await expect(panes.checks.locator('li.held')).not.toHaveCount(0)
      await expect(panes.checks.locator('li.failed')).toHaveCount(0)
    })

    await test.step('save a replay in the terminal, and open it in the window', async () => {
      await runCommand(
        orrery.folder,
        'run retry --fault stop:target=shop:atMs=500 --save retry.orrery',
      )
      const second = orrery.spawn({ args: [path.join(orrery.folder, 'retry.orrery')] })
      expect(await second.ended, second.output).toBe(0)
      await expect(page.getByText('replayed: identical')).toBeVisible()
    })

    await test.step('export the data', async () => {
      const download = await exportAllData(page)
      await download.saveAs(exportFile)
      expect(await first.close(), first.process.output).toBe(0)
    })

    await test.step('import the data into an empty data folder', async (step) => {
      step.skip(!canOperateSystemDialogs(), 'Operating the open dialog needs X11 and xdotool.')
      const dataFolder = path.join(orrery.folder, 'other')
      const { page: empty } = await orrery.launch({ env: withoutPrograms, dataFolder })
      const other = new AppPageObject(empty)
      await openAbout(empty)
      await empty.getByRole('button', { name: 'Import data' }).click()
      await chooseInSystemDialog((await getDisplay()).environment, 'Import data', exportFile)
      await empty.getByRole('button', { name: /^Import \d+ files$/ }).click()
      const reload = empty.getByRole('button', { name: 'Close and reload' })
      await Promise.all([empty.waitForEvent('load'), reload.click()])
      await other.pick('bounded-contexts')
      const exercise = new ExercisePageObject(other, 'translate-stock')
      await exercise.enter()
      await expect(exercise.task).toContainText('Solved')
    })
  })
}

function defineCommandTests(): void {
  test('runs commands without a display', async ({ orrery: { folder } }) => {
    expect(await runCommand(folder, '--version')).toBe(`${manifest.version}\n`)
    expect(await runCommand(folder, '--help')).toMatch(/^Usage: orrery <command>/)
    expect(await runCommand(folder, 'rnu retry', 2)).toMatch(/^Unknown command "rnu"/)
    const acid = 'run acid-transactions --variant naive --scenario last-seats --seed 1'
    const report = await runCommand(folder, `${acid} --fail-on-violation`, 3)
    expect(report).toMatch(/reproduce +orrery run acid-transactions/)
    expect(report).toContain(readLabRecords()['acid-transactions']!.runs['last-seats naive 1'])
  })

  test('has a runtime that can suspend a large WebAssembly stack', async ({ orrery }) => {
    const lab = path.join(orrery.folder, 'suspended-stack')
    cpSync(path.join(e2eRepositoryRoot, 'tests/fixtures/suspended-stack-lab'), lab, {
      recursive: true,
    })
    const command = startCommand(orrery.folder, 'run ./suspended-stack --fail-on-violation')
    const advice = 'Compare native-stacks.ts and v8-flags.ts with the V8 of this Electron.'
    expect(await command.ended, `${command.output}\n${advice}`).toBe(0)
  })

  test('grades the hand-in files of an earlier release', async ({ orrery: { folder } }) => {
    const handIns = path.join(e2eRepositoryRoot, 'tests/compatibility/3ea13a43/hand-ins')
    cpSync(handIns, path.join(folder, 'class'), { recursive: true })
    // The command looks for bubblewrap in PATH.
    const probe = '--unshare-all --unshare-user --ro-bind / / --proc /proc true'.split(' ')
    const option = spawnSync('bwrap', probe).status === 0 ? '' : ' --no-sandbox'
    const command = startCommand(folder, `grade class${option}`, { PATH: process.env.PATH })
    expect(await command.ended, command.output).toBe(0)
    const grades = readFileSync(path.join(folder, 'class-grades', 'grades.csv'), 'utf8')
    expect(grades).toContain('url-shortener-stage-1,passed,')
    // The lab has changed since that answer was written.
    expect(grades).toContain('retry-cap-the-backoff,ungraded,')
  })

  test('stops a command on Ctrl+C and leaves nothing behind', async ({ orrery: { folder } }) => {
    test.skip(!hasProcessGroups, 'Windows has no process groups.')
    const temporary = path.join(folder, 'temporary')
    mkdirSync(temporary)
    const command = startCommand(folder, 'sweep retry --seeds 10000', { TMPDIR: temporary })
    const group = command.child.pid!
    try {
      await command.waitForOutput(/sweep|schedules/)
      process.kill(-group, 'SIGINT')
      expect(await command.ended, command.output).toBe(1)
      expect(command.output).toMatch(/stopped/i)
      await expect.poll(() => listProcessGroup(group)).toEqual([])
      expect(readdirSync(temporary)).toEqual([])
    } finally {
      await command.kill()
    }
  })
}

if (process.env.ORRERY_SUITE !== undefined || packagedApp !== undefined)
  test.describe('the packaged app', { tag: '@packaged' }, () => {
    test.skip(!packagedApp, 'There is no packaged app. Set ORRERY_PACKAGED_APP.')
    test.slow()
    defineWindowTest()
    defineCommandTests()
    defineReleasedDataTests(withoutPrograms)
  })
