/** Design challenges through the contract: storage, runs, submissions, imports, and consent. */

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { ApiEventName, ApiEventPayload, ApiParams } from '../../app/contract/api.ts'
import { createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import { getStartingDesign } from '../../app/design/challenge/challenge-library.ts'
import { hashDesign } from '../../app/design/challenge/design-workspace.ts'
import { challengePlatform } from '../../app/design/challenge/platform.ts'
import { changeModel } from '../../app/design/model/edit-model.ts'
import type { SystemModel } from '../../app/design/vocabulary/model-types.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import { getReferenceBoard, getReferenceDesign } from '../../app/design/whiteboard/kit-library.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import { startBackend } from '../../main/start-backend.ts'
import { readDesignFolder } from '../../workers/cli/read-design-folder.ts'
import { createLabProcessForker } from '../../workers/fork-lab-process.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { samplePartialBoards } from '../challenges/draw-board.ts'
import { storedLimiter } from '../own-systems/prompt-designs.ts'
import { runOrreryCli } from '../support/build.ts'
import { readSavedCode } from '../support/saved-code.ts'
import { repositoryRoot } from '../support/source-files.ts'

vi.setConfig({ testTimeout: 300_000 })

const patternsFolder = path.join(repositoryRoot, 'patterns')
const challenge = 'url-shortener'
const lab = 'challenge-url-shortener'
const firstStage = { challenge, stage: 1 }
const definition = readChallenges(patternsFolder).find(({ id }) => id === challenge)!
const reference = getReferenceDesign(definition, 1)
const design = { ...reference, 'api.ts': `${reference['api.ts']}// My design.\n` }
const estimate = { ...firstStage, cores: 0.2, databases: 0.3, bill: 50 }
const practice = { lab, scenario: 'basic', seed: 1, knobs: {}, faults: [] }
const consentFailure = { code: 'consent' }

function openApp(dataFolder = mkdtempSync(path.join(os.tmpdir(), 'orrery-designs-'))) {
  const app = startBackend({
    version: '0.0.0',
    host: 'node',
    dataFolder,
    patternsFolder,
    descriptionsFile: path.join(repositoryRoot, 'out/main/descriptions.json'),
    fork: createLabProcessForker(path.join(repositoryRoot, 'out/workers/lab.process.js'), 'cold'),
  })
  onTestFinished(async () => {
    await app.close()
    rmSync(dataFolder, { recursive: true, force: true })
  })
  const client = createApiClient(connectInMemory(app.host))
  const next = <E extends ApiEventName>(event: E) =>
    new Promise<ApiEventPayload<E>>((resolve) => client.on(event, resolve))
  return {
    client,
    next,
    dataFolder,
    save: (files: Readonly<Record<string, string>>) =>
      Promise.all(
        Object.entries(files).map(([file, text]) => client.saveFile({ lab, file, text })),
      ),
    run: async (params: Partial<ApiParams<'startRun'>> = {}) => {
      const saved = await readSavedCode(client, params.lab ?? lab)
      const request = { ...practice, ...saved, history: false, ...params }
      return (await Promise.all([next('done'), client.startRun(request)]))[0]
    },
    approve: async (params: ApiParams<'reviewCode'>) => {
      const { files } = await client.reviewCode(params)
      await client.approveCode({ lab, hashes: files.map(({ hash }) => hash) })
      return files.map(({ file }) => file)
    },
  }
}

test('a design is stored as plain files and opens even if it is invalid', async () => {
  const { client, dataFolder, save, run } = openApp()
  const { labs, challenges } = await client.catalogue()
  expect(labs.map(({ id }) => id)).not.toContain(lab)
  expect(challenges?.[0]).toMatchObject({ id: challenge, lab, stages: 4, passedStages: 0 })
  const opened = await client.openLab({ lab })
  expect(opened.variants).toEqual({ pattern: getStartingDesign(definition) })
  expect(opened).toMatchObject({ definition: {}, edits: {}, faults: [] })

  const system = "export default { entry: 'api', services: { api: {}, store: { shards: 2 } } }"
  const files = { 'system.ts': system, 'api.ts': 'export {}', 'store.ts': 'not valid (' }
  await save(files)
  expect(readDesignFolder(path.join(dataFolder, 'workspace', lab), () => {})).toEqual(files)
  const { summary } = await client.openLab({ lab })
  expect(summary.description?.services).toEqual(['users', 'api', 'store-0', 'store-1'])

  await save({ 'system.ts': 'export default {\n  entry: api }' })
  expect((await client.openLab({ lab })).summary.description).not.toBeNull()
  await expect(run()).rejects.toThrow('system.ts, line 2')
  const { result } = await client.submitDesign(firstStage)
  expect(result).toMatchObject({ passed: false, error: { file: 'system.ts', line: 2 } })
  await expect(client.submitDesign({ challenge, stage: 5 })).rejects.toThrow('has no stage 5')
})

test('a design reports the files whose names have capital letters', async () => {
  const { client, dataFolder, save } = openApp()
  await save({ 'System.ts': reference['system.ts']!, 'api.TS': design['api.ts'] })
  const problems = [/^System.ts .* Rename it to system.ts/, /^api.TS .* Rename it to api.ts/]
  const expected = problems.map((pattern) => expect.stringMatching(pattern))
  expect((await client.openLab({ lab })).faults).toEqual(expected)
  const warnings: string[] = []
  const folder = path.join(dataFolder, 'workspace', lab)
  expect(() => readDesignFolder(folder, (line) => warnings.push(line))).toThrow('no system.ts')
  expect(warnings.sort()).toEqual(expected)
})

test('a canceled submission stores nothing, and a failure can be repeated as a run', async () => {
  const { client, dataFolder, next, run } = openApp()
  const started = next('submissionProgress')
  const canceled = client.submitDesign(firstStage)
  expect(await started).toMatchObject({ done: 0 })
  await client.cancelSubmission()
  expect(await canceled).toEqual({ result: null })
  expect(readdirSync(dataFolder)).not.toContain('challenges.jsonl')

  const { result } = await client.submitDesign(firstStage)
  const { id, moment, reason } = result!.requirements.find((item) => item.moment)!
  const { scenario, seed, event } = moment!
  const done = await run({ scenario, seed, knobs: { schedule: seed } })
  const { witness } = done.result.checks.find((check) => check.id === id)!
  expect(witness).toMatchObject({ event, because: reason })
})

test('a pass is exported with its design, which needs consent when it is restored', async () => {
  const author = openApp()
  await author.save(design)
  await author.client.saveEstimate(estimate)
  const { result } = await author.client.submitDesign(firstStage)
  const { version: platformVersion } = challengePlatform
  expect(result).toMatchObject({ passed: true, designHash: hashDesign(design), platformVersion })
  const measured = await author.client.referenceDesign(firstStage)
  expect(measured).toMatchObject({ files: reference, bill: result!.bill })
  expect(measured.cores).toBeGreaterThan(0)
  await author.save({ 'api.ts': '// A later edit.', 'lib/later.ts': 'export {}' })
  await author.client.startExport()
  const { bytes } = await author.client.readExport({ offset: 0 })

  const { client, dataFolder, run, approve } = openApp()
  await client.saveEstimate({ ...estimate, stage: 2 })
  await client.uploadImport({ offset: 0, bytes })
  await client.previewImport()
  expect(await client.applyImport()).toMatchObject({ remaining: 0, rejected: [] })
  const { backups } = await client.listCodeBackups({ lab })
  expect(backups).toMatchObject([{ reason: 'passed', stage: 1 }])
  const { results: imported } = await client.challengeProgress({ challenge })
  const { designHash } = imported.find(({ passed }) => passed)!
  expect(await client.readPassedDesign({ challenge, designHash })).toEqual({ files: design })
  await client.restoreCodeBackup({ lab, id: backups[0]!.id })
  expect((await client.openLab({ lab })).edits).toEqual(design)
  expect(readFileSync(path.join(dataFolder, 'workspace', lab, 'api.ts'), 'utf8')).toContain('My')
  expect(await client.challengeProgress({ challenge })).toMatchObject({
    passedStages: 1,
    estimates: [estimate, { stage: 2 }],
    results: [{ passed: true }],
  })
  expect(await client.openLab({ lab })).toMatchObject({ needsConsent: true })
  await expect(run()).rejects.toMatchObject(consentFailure)
  await expect(client.submitDesign(firstStage)).rejects.toMatchObject(consentFailure)
  const hidden = { ...firstStage, code: { 'api.ts': 'export {}' } }
  await expect(client.submitDesign(hidden)).rejects.toMatchObject(consentFailure)
  expect(await approve({ lab })).toEqual(['api.ts'])
  expect((await run()).result.checks.every(({ held }) => held)).toBe(true)
})

test('a replay contains the design, and needs consent on another computer', async () => {
  const author = openApp()
  await author.save({
    ...design,
    'system.ts': reference['system.ts']!.replace('services: {', 'services: { extra: {},'),
    'extra.ts': "console.log('A service that the starting design lacks')",
  })
  const original = await author.run()
  const { text } = await author.client.replayText({ run: original.run })

  const { client, run, approve } = openApp()
  const { replay, labChanged } = await client.readReplay({ text })
  const { variant, code } = replay
  expect(labChanged).toBe(false)
  await expect(run({ variant, code })).rejects.toMatchObject(consentFailure)
  expect(await approve({ lab, variant, code })).toEqual(['api.ts', 'extra.ts', 'system.ts'])
  expect((await run({ variant, code })).result.fingerprint).toBe(original.result.fingerprint)
})

const [firstBoard, secondBoard, cachedBoard] = [1, 2, 3].map((stage) =>
  getReferenceBoard(definition, stage),
) as [Board, Board, Board]
const history = { undo: [firstBoard], redo: [cachedBoard] }

test('a board survives a restart, and a damaged one is kept', async () => {
  const { client: first, dataFolder } = openApp()
  const { mode, board, start } = await first.openBoard({ challenge })
  expect([mode, board]).toEqual(['board', start])
  await first.saveBoard({ challenge, board: secondBoard, history })
  await first.saveDebriefAnswer({ challenge, key: '1/0', text: 'A "stampede".' })
  const foreign = { challenge, board: { ...start, challenge: 'bank' }, history }
  await expect(first.saveBoard(foreign)).rejects.toMatchObject({ code: 'invalid' })

  const { client } = openApp(dataFolder)
  const answers = { '1/0': 'A "stampede".' }
  expect(await client.openBoard({ challenge })).toMatchObject({
    board: secondBoard,
    history,
    answers,
  })
  const folder = path.join(dataFolder, 'boards', challenge)
  const file = path.join(folder, 'board.json')
  for (const [text, reason] of [
    [' '.repeat(300_000), 'the limit is'],
    ['{ "version": 1,', 'not valid JSON'],
  ] as const) {
    writeFileSync(file, text)
    const problem = expect.stringContaining(reason)
    expect(await client.openBoard({ challenge })).toMatchObject({ board: null, problem })
    expect(readFileSync(file, 'utf8')).toBe(text)
  }
  await client.resetBoard({ challenge })
  const copy = readdirSync(folder).find((name) => name.includes('as-it-was'))!
  expect(readFileSync(path.join(folder, copy), 'utf8')).toBe('{ "version": 1,')

  // Another editor's board is backed up before the window's board replaces it.
  writeFileSync(file, JSON.stringify(cachedBoard))
  await client.saveBoard({ challenge, board: firstBoard, history })
  expect((await client.openBoard({ challenge })).backups).toMatchObject([{ board: cachedBoard }])
})

test('switching between a board and code loses neither', async () => {
  const { client, save } = openApp()
  await save(design)
  expect((await client.openBoard({ challenge })).mode).toBe('code')
  const unfinished = { ...firstStage, board: { ...firstBoard, tables: {} } }
  await expect(client.continueInCode(unfinished)).rejects.toMatchObject({ code: 'invalid' })
  await client.continueInCode({ ...firstStage, board: secondBoard })
  const { edits } = await client.openLab({ lab })
  expect(edits['system.ts']).toContain('standby')
  expect(Object.keys(edits)).not.toContain('lib/links.ts')
  const { measurements } = await client.previewDesign(firstStage)
  expect(measurements!.links).toContainEqual(expect.objectContaining({ to: 'database/main' }))
  await client.setDesignMode({ challenge, mode: 'board' })
  expect(await client.openBoard({ challenge })).toMatchObject({ mode: 'board', board: secondBoard })
  const { backups } = await client.listCodeBackups({ lab })
  expect(backups.map(({ reason }) => reason)).toEqual(['whiteboard', 'whiteboard'])
  await client.restoreCodeBackup({ lab, id: backups[1]!.id })
  expect((await client.openLab({ lab })).edits).toEqual(design)
})

test('a preview of a board shows its overload, its cache hits, and a crash', async () => {
  const { client } = openApp()
  const preview = async (params: Partial<ApiParams<'previewDesign'>>) =>
    (await client.previewDesign({ challenge, stage: 3, board: cachedBoard, ...params }))
      .measurements!
  const [replaced, slow] = await Promise.all([
    preview({}),
    preview({ board: { ...cachedBoard, routes: {} } }),
  ])
  expect(replaced).toBeNull()
  const machine = 'database/main'
  expect(slow.exhausted).toMatchObject({
    machine,
    resource: 'database',
    from: 'api',
    step: 'findLink',
  })
  const primary = slow.machines.find(({ name }) => name === machine)!
  expect(primary.arrivingPerSecond).toBeGreaterThan(1.5 * primary.servedPerSecond)
  expect(primary.backlog).toBeGreaterThan(primary.arrivingPerSecond - primary.servedPerSecond)
  expect(slow.tables.find(({ table }) => table === 'links')!.rows).toBeGreaterThan(500)

  const fast = await preview({})
  expect(fast.exhausted).toBeNull()
  const [reads, misses] = fast.routes.find(({ step }) => step === 'findLink')!.perSecond
  const { hitRatio } = fast.machines.find(({ cache }) => cache)!.cache!
  expect(1 - misses! / reads!).toBeCloseTo(hitRatio!, 1)

  const crashed = await preview({ stage: 1, board: firstBoard, load: 2, crash: machine })
  expect(crashed.actionsPerSecond).toBe(40)
  const states = crashed.frames.map(({ machines }) => Number(machines.some(({ isDown }) => isDown)))
  expect(states.join('')).toMatch(/^0+1+0+$/)
  expect(crashed.failedShare).toBeGreaterThan(0.1)
  const unknown = await client.previewDesign({ ...firstStage, board: firstBoard, crash: 'web' })
  expect(unknown.error?.message).toContain('There is no machine web')
  expect((await client.challengeProgress({ challenge })).boardResults).toEqual([])
})

test('the results of boards are explained, kept apart, and exported', async () => {
  const author = openApp()
  const databases = { main: { zone: 'a', readReplicas: ['b'] } }
  const board = { ...secondBoard, system: { ...secondBoard.system, databases } }
  const submit = async () =>
    (await author.client.submitDesign({ challenge, stage: 2, board })).result!
  await submit()
  const failed = await submit()
  expect(failed).toMatchObject({
    usage: [{ trial: 'zone' }],
    cause: expect.stringContaining('never takes over'),
    failure: { places: [{ type: 'machine', machine: { kind: 'database', name: 'main' } }] },
  })
  const { scenario, seed } = failed.requirements.find(({ moment }) => moment)!.moment!
  const failing = { scenario, seed, knobs: { schedule: seed }, code: failed.files, history: true }
  const onProgress = vi.fn()
  author.client.on('progress', onProgress)
  expect((await author.run(failing)).result.checks.some(({ held }) => !held)).toBe(true)
  expect(onProgress).not.toHaveBeenCalled()

  await author.client.submitDesign({ ...firstStage, board: firstBoard })
  await author.client.saveBoard({ challenge, board, history })
  await author.client.startExport()
  const { bytes } = await author.client.readExport({ offset: 0 })
  const { client, run } = openApp()
  await client.uploadImport({ offset: 0, bytes })
  await client.previewImport()
  expect(await client.applyImport()).toMatchObject({ remaining: 0, rejected: [] })
  expect(await client.challengeProgress({ challenge })).toMatchObject({
    passedByMode: { board: 1, code: 0 },
    results: [],
    boardResults: [{ files: failed.files }, { passed: true, measurements: { trial: 'basic' } }],
  })
  const backups = [{ reason: 'passed', stage: 1, board: firstBoard }]
  expect(await client.openBoard({ challenge })).toMatchObject({ board, history, backups })
  // The files in an imported result need approval, but the code that Orrery generates does not.
  await expect(run(failing)).rejects.toMatchObject(consentFailure)
  expect((await client.previewDesign({ ...firstStage, board })).error).toBeNull()
})

test('an own design keeps its history and code through a copy, a deletion, and a restart', async () => {
  const { client: first, dataFolder } = openApp()
  const created = await first.createOwnDesign({ from: { example: 'likes' } })
  const own = { challenge: created.id }
  const example = (await first.openBoard(own)).board!
  const tables = example.model!.tables.map((table) => ({ ...table, name: `Größe ${table.id}` }))
  const board = changeModel(example, { ...example.model!, name: 'Applause', tables })
  const steps = { undo: [example], redo: [] }
  await first.saveBoard({ ...own, board, history: steps })
  await first.continueInCode({ ...own, stage: 1, board })
  const copy = await first.createOwnDesign({ from: { copyOf: created.id } })
  expect(copy.title).toBe('Applause 2')
  const readCode = (name: string) =>
    readFileSync(path.join(dataFolder, 'workspace', name, 'api.ts'), 'utf8')
  expect(readCode(copy.lab)).toBe(readCode(created.lab))
  await first.deleteOwnDesign(own)

  const { client } = openApp(dataFolder)
  expect(await client.listOwnDesigns({})).toMatchObject({
    designs: [copy],
    deleted: [{ title: 'Applause' }],
  })
  await client.restoreOwnDesign(own)
  expect(await client.openBoard(own)).toMatchObject({ board, history: steps, mode: 'code' })
  await expect(client.restoreOwnDesign(own)).rejects.toMatchObject({ code: 'not-found' })
})

test('an own design keeps its last result, and older code keeps its names', {
  timeout: 120_000,
}, async () => {
  const { client: first, dataFolder } = openApp()
  const { id: challenge } = await first.createOwnDesign({ from: { name: 'Alerts' } })
  const blank = (await first.openBoard({ challenge })).board!
  const steps = [{ id: 's1', verb: 'call', provider: '邮件' } as const]
  const operations = [{ id: 'o1', name: 'warn', rate: 1, steps }]
  const promises = Object.fromEntries(
    ['s1-done', 's1-once', 'peak', 'machine', 'zone'].map((id) => [id, { isOff: true }]),
  )
  const board = changeModel(blank, { ...blank.model!, operations, promises })
  await first.saveBoard({ challenge, board, history: { undo: [], redo: [] } })
  const { result, files } = await first.testOwnDesign({ challenge, board })
  const inCode = await first.testOwnDesign({ challenge, code: files })

  const { client } = openApp(dataFolder)
  expect((await client.readOwnTest({ challenge, mode: 'code' })).test).toMatchObject(inCode)
  expect((await client.readOwnTest({ challenge })).test).toMatchObject({ result, board })
  const file = path.join(dataFolder, 'boards', challenge, 'result.json')
  writeFileSync(file, readFileSync(file, 'utf8').replace('"held"', '"kept"'))
  expect(await client.readOwnTest({ challenge })).toEqual({ test: null })
  const readServices = async () => (await client.openBoard({ challenge })).kit.spec.externalServices
  const services = await readServices()
  await client.setDesignMode({ challenge, mode: 'code' })
  expect(await readServices()).toEqual(['provider'])
  await client.continueInCode({ challenge, stage: 1, board })
  expect(await readServices()).toEqual(services)
})

test('a design from a removed prompt keeps its zone, which a new design need not survive', async () => {
  const dataFolder = mkdtempSync(path.join(os.tmpdir(), 'orrery-designs-'))
  const stored = 'own-0123abcd'
  mkdirSync(path.join(dataFolder, 'boards', stored), { recursive: true })
  writeFileSync(path.join(dataFolder, 'boards', stored, 'board.json'), storedLimiter)
  const { client } = openApp(dataFolder)
  expect((await client.listOwnDesigns()).designs).toMatchObject([
    { id: stored, title: 'Rate limiter', isDamaged: false },
  ])
  const old = (await client.openBoard({ challenge: stored })).board!
  expect(old.model).toEqual(JSON.parse(storedLimiter).model)

  async function testWithoutStandby(challenge: string, { promises }: SystemModel) {
    const skipped = ['r1', 's1-done', 's1-once', 's2-done', 's2-once', 'peak', 'machine']
    const board = changeBoard(old, {
      'system.databases.main.standby': null,
      'model.promises': {
        ...Object.fromEntries(skipped.map((id) => [id, { isOff: true }])),
        ...promises,
      },
    })
    const { result } = await client.testOwnDesign({ challenge, board })
    return result!.promises.find(({ id }) => id === 'zone')!.status
  }
  expect(await testWithoutStandby(stored, old.model!)).toBe('broken')
  const { id } = await client.createOwnDesign({ from: { name: 'Poll', prompt: 'poll' } })
  const { board } = await client.openBoard({ challenge: id })
  expect(await testWithoutStandby(id, board!.model!)).toBe('untested')
})

test('a damaged own design is refused as an import, and kept if it is deleted', async () => {
  const { client, dataFolder } = openApp()
  const { id } = await client.createOwnDesign({ from: { name: 'Draft' } })
  const folder = path.join(dataFolder, 'boards', id)
  const text = readFileSync(path.join(folder, 'board.json'), 'utf8')
  const load = (file: string) => client.createOwnDesign({ from: { text: file } })
  await expect(load(text.slice(0, 50))).rejects.toThrow('not valid JSON')
  await expect(load(text.padEnd(70_000))).rejects.toThrow('but the limit is')
  await expect(load(JSON.stringify(firstBoard))).rejects.toThrow('Open that challenge')
  writeFileSync(path.join(folder, 'board.json'), text.slice(0, 50))
  expect((await client.listOwnDesigns({})).designs).toMatchObject([{ id, isDamaged: true }])
  expect((await client.openBoard({ challenge: id })).problem).toContain('not valid JSON')
  await client.deleteOwnDesign({ challenge: id })
  expect(readdirSync(folder)).toEqual([expect.stringContaining('board.json.as-it-was-')])
  expect((await load(text)).title).toBe('Draft')
})

test('a replay of an own design runs without that design', async () => {
  const author = openApp()
  const own = await author.client.createOwnDesign({ from: { example: 'likes' } })
  const { board } = await author.client.openBoard({ challenge: own.id })
  await author.client.continueInCode({ challenge: own.id, stage: 1, board: board! })
  const original = await author.run({ lab: own.lab, scenario: 'normal' })
  expect(original.result.error).toBeNull()
  const { text } = await author.client.replayText({ run: original.run })
  expect((await author.client.readReplay({ text })).view.lab).toBe(own.lab)

  const { client, run, dataFolder } = openApp()
  const { replay, view, labChanged } = await client.readReplay({ text })
  expect(labChanged).toBe(false)
  const request = { lab: view.lab, variant: replay.variant, code: replay.code }
  await expect(run({ ...request, scenario: 'normal' })).rejects.toMatchObject(consentFailure)
  const { files } = await client.reviewCode(request)
  await client.approveCode({ lab: view.lab, hashes: files.map(({ hash }) => hash) })
  const { result } = await run({ ...request, scenario: 'normal' })
  expect(result.fingerprint).toBe(original.result.fingerprint)
  expect((await client.listOwnDesigns({})).designs).toEqual([])
  const file = path.join(dataFolder, 'likes.orrery')
  writeFileSync(file, text)
  expect((await runOrreryCli('replay', file, '--approve-code')).out).toContain('identical')
  const damaged = JSON.stringify({ ...JSON.parse(text), model: { name: 'Likes' } })
  await expect(client.readReplay({ text: damaged })).rejects.toThrow('The model in this replay')
})

test('a partial drawing is saved and reopened, but it gets no preview and no verdict', async () => {
  const { client, dataFolder } = openApp()
  for (const item of readChallenges(patternsFolder)) {
    const key = { challenge: item.id, stage: 3 }
    const boards = samplePartialBoards(item, 3, 6)
    for (const [index, board] of boards.entries()) {
      const history = { undo: boards.slice(0, index), redo: [] }
      await client.saveBoard({ challenge: item.id, board, history })
      await expect(client.submitDesign({ ...key, board })).rejects.toMatchObject({
        code: 'invalid',
      })
      expect(await client.previewDesign({ ...key, board })).toMatchObject({
        measurements: null,
        error: { message: expect.stringContaining('This stage needs') },
      })
    }
    expect((await client.challengeProgress({ challenge: item.id })).boardResults).toEqual([])
  }
  const boards = samplePartialBoards(definition, 3, 6)
  const opened = await openApp(dataFolder).client.openBoard({ challenge })
  expect([...opened.history.undo, opened.board]).toEqual(boards)
})
