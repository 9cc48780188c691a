/** Drives the window's stores against a real backend, and repeats runs after later edits. */

import { existsSync } from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { type ApiClient, createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import type { WorkspaceId } from '../../app/contract/workspace-id.ts'
import { splitFaultList } from '../../app/model/protocol/input-settings.ts'
import { startBackend } from '../../main/start-backend.ts'
import { editFile, replaceLabFiles } from '../../renderer/base/store/edit-code.ts'
import { labStore } from '../../renderer/base/store/lab.ts'
import { openLab } from '../../renderer/base/store/open-lab.ts'
import { getRpcClient, setRpcClient } from '../../renderer/base/store/rpc-client-and-notices.ts'
import { getRunOrigin } from '../../renderer/base/store/run-code.ts'
import type { RunRequest } from '../../renderer/base/store/run-request.ts'
import { codeDrafts, flushPendingCodeEdits } from '../../renderer/base/store/save-code.ts'
import {
  createMeasuredRunRequest,
  crossRunChecksStore,
  evaluateCrossRunChecks,
} from '../../renderer/panes/instruments/checks/cross-run-checks-store.ts'
import {
  openSweepViolation,
  startCurrentSweep,
  sweepStore,
  updateSweepOptions,
} from '../../renderer/panes/sweep/sweep-store.ts'
import { draftCardFromFailure } from '../../renderer/screens/study/custom-cards.ts'
import { flashcardStore } from '../../renderer/screens/study/flashcard-store.ts'
import { executeHiddenRun } from '../../renderer/workspace/current-run/execute-hidden-run.ts'
import type { RunHandle } from '../../renderer/workspace/current-run/run-handle.ts'
import type { RunState } from '../../renderer/workspace/current-run/run-state.ts'
import { runStore } from '../../renderer/workspace/current-run/run-store.ts'
import { copyOpenLab } from '../../renderer/workspace/custom-labs/copy-open-lab.ts'
import { createBranchRequest } from '../../renderer/workspace/run-history/branch-run.ts'
import { openPastRun } from '../../renderer/workspace/run-history/saved-runs.ts'
import {
  getNextRunRequest,
  startNextRun,
} from '../../renderer/workspace/run-settings/start-and-stop-run.ts'
import { createLabProcessForker } from '../../workers/fork-lab-process.ts'
import { createPaymentLabFolder } from '../fixtures/payment-lab.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'

const lab = 'counter'
const createService = (version: string): string =>
  `import { handle } from 'orrery'\n\nconsole.log('${version}')\nhandle('read', () => '${version}')\n`
const labFiles = {
  'note.md': createPaymentLabFolder()['note.md']!,
  'lab.ts': `import { lab, poisson, scenario } from 'orrery'
const load = () => ['front', 'back'].map((to) => poisson({ to, method: 'read', rate: 50 }))
export default lab({
  services: { front: {}, back: {} },
  scenarios: { reads: scenario({ title: 'Reads', about: 'Reads.', endMs: 200, load }) },
})`,
  'checks.ts': `import { always, compare } from 'orrery'
export default [
  always('nothing is printed', (run) => run.events('log')[0] && { because: 'A service printed.' }),
  compare('the pattern prints more', {
    runs: { naive: { variant: 'naive' }, pattern: { variant: 'pattern' } },
    measure: (run) => run.events('log').map(({ payload }) => payload).join('').length,
    holds: ({ naive, pattern }) => pattern > naive,
  }),
]`,
  'exercises.ts': `import { always, exercise } from 'orrery'
export default [exercise({
  id: 'fix', title: 'Fix it', task: 'Fix it.', scenario: 'reads',
  editable: ['front.ts', 'back.ts'], solution: [],
  check: always('requests arrive', (run) => run.requests()[0] ? undefined : { because: 'None did.' }),
})]`,
  'services/front.ts': createService('pattern'),
  'services/back.ts': createService('back'),
  'naive/front.ts': createService('naive'),
}

const root = createSuiteFolder('orrery-repeat-')
const dataFolder = path.join(root, 'data')
let backend: ReturnType<typeof startBackend>

let client: ApiClient
beforeAll(() => {
  vi.stubGlobal('requestAnimationFrame', (callback: () => void) => setTimeout(callback))
  writeFiles(path.join(root, 'patterns', lab), labFiles)
  backend = startBackend({
    version: '0.0.0',
    host: 'node',
    dataFolder,
    patternsFolder: path.join(root, 'patterns'),
    fork: createLabProcessForker(path.join(repositoryRoot, 'out/workers/lab.process.js'), 'cold'),
  })
  client = createApiClient(connectInMemory(backend.host))
  setRpcClient(client)
})
afterAll(() => backend.close())

const waitUntil = <T>(read: () => T) => vi.waitUntil(read, { timeout: 60_000 })

async function finish(handle: RunHandle | null): Promise<RunState> {
  const outcome = await handle?.ended
  if (outcome?.status !== 'finished') throw new Error(JSON.stringify(outcome))
  expect(outcome.result.error).toBeNull()
  return outcome.run
}

/** Returns the fingerprint of the run that an action displays. */
async function readFingerprint(action: () => unknown): Promise<string | undefined> {
  runStore.clear()
  await action()
  await waitUntil(() => runStore.state.result ?? runStore.state.problem)
  return runStore.state.problem?.message ?? runStore.state.result?.fingerprint
}

const experiment = 'experiment:naive/0123456789abcdef'
const openCopy = async (): Promise<void> =>
  openLab({ lab: (await getRpcClient().copyLab({ lab })).lab, variant: 'naive' })

describe.each<[string, () => Promise<void>, string]>([
  ['a custom lab', openCopy, 'labs/my-counter/naive'],
  ['the first variant', () => openLab({ lab, variant: 'naive' }), 'workspace/counter'],
  [
    'a further variant',
    () => openLab({ lab, variant: 'pattern' }),
    'answers/counter/variant--pattern',
  ],
  ['an answer', () => openLab({ lab, exercise: 'fix' }), 'answers/counter/fix'],
  [
    'an experiment',
    () => openLab({ lab, workspace: experiment }),
    'answers/counter/experiment--naive--0123456789abcdef',
  ],
])('a run of %s, after all files have been edited', (name, open, folder) => {
  let first: RunState
  let request: RunRequest
  let fingerprint: string
  const files = ['front.ts', 'back.ts']

  beforeAll(async () => {
    await open()
    editFile('front.ts', createService(name))
    first = await finish(startNextRun())
    request = first.spec!
    fingerprint = first.result!.fingerprint
    await getRpcClient().keepPastRun({ run: first.run!, title: name, verdict: '', failed: true })
    updateSweepOptions({ mode: 'seeds', seeds: 1 })
    await startCurrentSweep()
    await waitUntil(() => sweepStore.get().phase === 'done')
    for (const file of files) editFile(file, createService(`a later ${file}`))
    if (labStore.get().contents!.summary.own)
      replaceLabFiles({ 'naive/back.ts': createService('a new file') })
    await flushPendingCodeEdits()
    await codeDrafts.settled()
  }, 120_000)

  test('differs from a new run, whose code is in the released folder', async () => {
    expect((await finish(startNextRun())).result?.fingerprint).not.toBe(fingerprint)
    for (const file of files) expect(existsSync(path.join(dataFolder, folder, file))).toBe(true)
    const { workspace, edits } = labStore.get()
    const { workspaces } = await getRpcClient().openLab({ lab: request.lab })
    expect(workspaces[workspace] ?? {}).toEqual(edits)
  })

  test('is the same when its request is sent again', async () => {
    expect(await readFingerprint(() => runStore.start(request))).toBe(fingerprint)
    expect(await executeHiddenRun(request)).toMatchObject({ result: { fingerprint } })
  })

  test('is the same in a branch', async () => {
    const branch = createBranchRequest({ ...first, spec: request }, first.faults)
    expect(await readFingerprint(() => runStore.start(branch))).toBe(fingerprint)
  })

  test('is the same when a finding of its sweep is opened', async () => {
    const finding = { seed: request.seed, faults: [], event: 0 }
    expect(await readFingerprint(() => openSweepViolation(finding))).toBe(fingerprint)
  })

  test('is the same in a comparison across runs', async () => {
    await evaluateCrossRunChecks(request)
    const [comparison] = await waitUntil(() => crossRunChecksStore.get().results)
    const measured = comparison!.runs.find(({ variant }) => variant === getRunOrigin(request))!
    expect(measured.value).toBe(`${name}back`.length)
    const opened = createMeasuredRunRequest(request, measured)
    expect(await readFingerprint(() => runStore.start(opened))).toBe(fingerprint)
  })

  test('is the same on a card', async () => {
    runStore.show(first, 0)
    draftCardFromFailure()
    const { run } = flashcardStore.get().draft!
    const { event, check, checkId, fingerprint: recorded, ...schedule } = run!
    expect(recorded).toBe(fingerprint)
    const card = {
      ...schedule,
      ...splitFaultList(schedule.faults),
      lab: request.lab,
      history: true,
    }
    expect(await readFingerprint(() => runStore.start(card))).toBe(fingerprint)
  })

  test('is the same in the history', async () => {
    const { runs } = await getRpcClient().pastRuns({ lab: request.lab })
    const replayed = await readFingerprint(() =>
      openPastRun(runs.find(({ title }) => title === name)!),
    )
    expect(replayed).toBe(fingerprint)
  })
})

test.each<WorkspaceId>(['variant:naive', 'variant:pattern', 'exercise:fix', experiment])(
  'a copy of the lab repeats the run of %s',
  async (workspace) => {
    await openLab({ lab, workspace, seed: 7 })
    const { result } = await finish(startNextRun())
    await copyOpenLab()
    const copied = await finish(startNextRun())
    expect(copied.spec).toMatchObject({ lab: expect.stringMatching(/^my-/), workspace, seed: 7 })
    expect(copied.result?.fingerprint).toBe(result?.fingerprint)
  },
)

test('a caller learns whether its run was superseded or refused', async () => {
  await openLab({ lab, variant: 'naive' })
  const earlier = startNextRun()
  const { spec } = await finish(startNextRun())
  expect(await earlier?.ended).toEqual({ status: 'superseded' })
  const broken = runStore.start({ ...spec!, code: { 'front.ts': 'const = 1' } })
  expect(await broken.ended).toMatchObject({ status: 'refused', problem: { code: 'syntax' } })
})

test('a hidden run stops when its signal aborts, and leaves other runs alone', async () => {
  await openLab({ lab, variant: 'naive' })
  const { spec, result } = await finish(startNextRun())
  const started = vi.fn(client.startRun)
  const stopped = vi.fn(client.stopRun)
  setRpcClient({ ...client, on: client.on, startRun: started, stopRun: stopped })
  onTestFinished(() => setRpcClient(client))
  const controller = new AbortController()
  const canceled = executeHiddenRun({ ...spec!, seed: 2 }, { signal: controller.signal })
  const neverStarted = executeHiddenRun({ ...spec!, seed: 3 }, { signal: controller.signal })
  const kept = executeHiddenRun(spec!)
  // The first run has been requested, but it has no ID yet.
  while (started.mock.calls.length === 0) await Promise.resolve()
  controller.abort()

  expect(await canceled).toEqual({ status: 'superseded' })
  expect(await neverStarted).toEqual({ status: 'superseded' })
  expect(await kept).toMatchObject({ result: { fingerprint: result!.fingerprint } })
  expect(started.mock.calls.map(([{ seed }]) => seed)).toEqual([2, spec!.seed])
  expect(stopped.mock.calls).toEqual([[await started.mock.results[0]!.value]])
  expect(runStore.state.spec).toBe(spec)
})

test('the first of two stored sets of edits for one variant is earlier work', async () => {
  const edit = { file: 'front.ts', text: createService('second') }
  await client.saveFile({ lab, exercise: 'variant--naive', ...edit })
  const { workspaces } = await client.openLab({ lab })
  expect(workspaces['variant:naive']).toEqual({ [edit.file]: edit.text })
  const { items } = await client.listEarlierWork({ lab })
  expect(items.find(({ id }) => id === `workspace/${lab}`)).toMatchObject({ subject: 'naive' })
  await client.resetFile({ lab, workspace: 'variant:naive' })
  await client.saveFile({ lab, workspace: 'variant:naive', ...edit })
  expect((await client.openLab({ lab })).workspaces).toEqual(workspaces)
  expect(await client.listEarlierWork({ lab })).toEqual({ items })
})

test('complete code still needs consent for the imported files of its workspace', async () => {
  await openLab({ lab, exercise: 'fix' })
  const file = 'answers/counter/fix/lib/imported.ts'
  await getRpcClient().restoreDataFile({ file, text: 'export const imported = true\n' })
  await expect(getRpcClient().startRun(getNextRunRequest()!)).rejects.toMatchObject({
    code: 'consent',
  })
})
