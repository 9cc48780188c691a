// @module-tag isolated
/** Makes each call that writes with two windows and with a lost connection. */
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { apiMethodNames } from '../../app/contract/api.ts'
import { type WritingMethodName, writingMethods } from '../../app/contract/writing-methods.ts'
import { grantPath } from '../../main/notebooks/granted-paths.ts'
import { otherCalls } from './other-calls.ts'
import {
  createDataFolder,
  loadWindowModules,
  openApp,
  openWindow,
  type WindowModules,
} from './two-windows.ts'
import { type Word, writingCalls } from './writing-calls.ts'

const names = Object.keys(writingCalls) as WritingMethodName[]
const soon = { interval: 5, timeout: 30_000 }

let modules: [WindowModules, WindowModules]
beforeAll(async () => {
  modules = [await loadWindowModules(), await loadWindowModules()]
})

test('every call of the contract is in the table, or is known to store nothing', () => {
  expect([...names, ...otherCalls].sort()).toEqual(apiMethodNames.toSorted())
  expect(names.toSorted()).toEqual(Object.keys(writingMethods).sort())
})

describe.each(names)('%s', (name) => {
  const { kind, keeps, files, needsApproval, prepare, isStored, getCopiedText } = writingCalls[name]
  const { rule } = writingMethods[name]

  function openTwoWindows() {
    const app = openApp(createDataFolder(files, !needsApproval))
    const [first, second] = [openWindow(app, modules[0]), openWindow(app, modules[1])]
    /** Whether the second window has read the first one's change. */
    let isSeen = false
    const reload = async (): Promise<void> => {
      isSeen = await isStored(second.client, 'alpha')
    }
    onTestFinished(second.watchSavedWork({ kind, reload }))
    return { app, first, second, isSeen: () => isSeen }
  }

  /** Returns a function that makes the call as the window's stores do. */
  async function prepareCall(window: ReturnType<typeof openTwoWindows>['first'], word: Word) {
    const params = await prepare(window.client, word, grantPath)
    const send = (): Promise<unknown> => window.getRpcClient()[name](params as never)
    if (rule !== 'draft') return send
    const drafts = new window.FileDraftTracker()
    drafts.edit(name, word, send)
    return () => drafts.flush()
  }

  test('reaches the other window, and loses nothing in a conflict', async () => {
    const { app, first, second, isSeen } = openTwoWindows()
    const sendFirst = await prepareCall(first, 'alpha')
    const sendSecond = await prepareCall(second, 'beta')
    expect(await isStored(first.client, 'alpha')).toBe(false)

    await sendFirst()
    await expect.poll(isSeen, soon).toBe(true)

    await sendSecond()
    expect(await isStored(first.client, 'beta')).toBe(true)
    expect(await isStored(first.client, 'alpha')).toBe(keeps === 'both')
    const copies = app.conflicts.map(({ copy }) => readFileSync(copy, 'utf8'))
    const copied = expect.stringContaining(getCopiedText?.('alpha') ?? 'alpha')
    expect(copies).toEqual(keeps === 'copy' ? [copied] : [])
  })

  test.for(['request', 'response'] as const)('copes with a lost %s', async (lost) => {
    const { app, first, second, isSeen } = openTwoWindows()
    const send = await prepareCall(first, 'alpha')
    first.delivered.length = 0
    first.cut(lost)
    second.cut()
    const outcome = send().then(
      () => 'saved',
      ({ code }) => code,
    )
    if (rule === 'command') await outcome
    else await expect.poll(first.hasHeldSaves, soon).toBe(true)

    first.restore()
    expect(await outcome).toBe(rule === 'change' ? 'saved' : 'lost')
    await first.flushPendingSaves()
    // A command is never repeated, because the user has been told that it failed.
    const count = Number(lost === 'response') + Number(rule !== 'command')
    expect(first.delivered).toEqual(Array(count).fill(name))
    expect(await isStored(first.client, 'alpha')).toBe(count > 0)
    expect(app.conflicts).toEqual([])

    second.restore()
    await expect.poll(isSeen, soon).toBe(count > 0)
  })
})
