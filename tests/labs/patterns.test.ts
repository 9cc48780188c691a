/** What every lab has to fulfil, found by walking the folder: nobody registers a lab here. */
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { parseCards } from '../../app/lab/cards.ts'
import { folderProblems, servicesOf, variantsOf } from '../../app/lab/lab-files.ts'
import { codeFootnotes, type Note, parseNote } from '../../app/lab/parse-note.ts'
import { parseCard } from '../../app/note/parse-blocks.ts'
import { type MakeRun, runsOf } from '../../app/note/run-cache.ts'
import { type Proof, provedCards, provedNote } from '../../app/note/verify-note.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { type CheckResult, isViolated, type RunSpec } from '../../app/protocol/run.ts'
import type { SweepResult, SweepSpec } from '../../app/protocol/sweep.ts'
import type { LabSpec } from '../../app/sdk/orrery.d.ts'
import { spreadSweep } from '../../app/supervisor/parallel-sweep.ts'
import type { Supervisor } from '../../app/supervisor/supervisor.ts'
import { labIds, readLabFiles, readPatterns } from '../../workers/read-labs.ts'
import { canRun, isOnServer } from '../fixtures/server.ts'
import { build, realSupervisor } from '../support/build.ts'
import { seedsFor } from '../support/event-budget.ts'
import {
  allWrong,
  cores,
  findingsKept,
  isDeep,
  programsOf,
  programText,
} from '../support/result-cache.ts'
import { root } from '../support/source-files.ts'

const folder = path.join(root, 'patterns')
const ids = ['_template', ...labIds(folder)]
const holds = findingsKept(import.meta.url)

let supervisor: Supervisor
beforeAll(() => {
  build()
  supervisor = realSupervisor(0, cores, 2_000)
})
afterAll(() => supervisor.close())

function noteOf(files: Readonly<Record<string, string>>): Note {
  const note = parseNote(files['note.md'] ?? '')
  if (!note.ok) throw new Error(note.problems.join('\n'))
  return note.value
}

/** Some of a run's checks, as `kind name: because`. */
function told(checks: readonly CheckResult[], which: (check: CheckResult) => boolean): string[] {
  return checks
    .filter(which)
    .map(({ kind, name, witness }) => `${kind} ${name}: ${witness?.because}`)
}

function wrongIn(file: string, proofs: readonly Proof[]): string[] {
  return proofs.flatMap(({ line, problem }) => (problem ? [`${file}:${line} ${problem}`] : []))
}

test('patterns: notes, cards and order are sound', () => {
  const patterns = readPatterns(folder)
  expect(patterns.ok ? [] : patterns.problems).toEqual([])
})

test.each(labIds(folder))('%s: the code and the note are of a readable length', (id) => {
  const { files } = readLabFiles(folder, id)
  const lengthOf = (text: string) => text.trimEnd().split('\n').length
  // What several services run is read once.
  const lengths = [...new Set(Object.values(servicesOf(files, 'pattern')!))].map(lengthOf)
  for (const length of lengths) expect(length).toBeGreaterThanOrEqual(20)
  for (const length of lengths) expect(length).toBeLessThanOrEqual(120)
  const total = lengths.reduce((sum, length) => sum + length, 0)
  expect(total).toBeGreaterThanOrEqual(60)
  expect(total).toBeLessThanOrEqual(250)
  const note = lengthOf(noteOf(files).markdown)
  expect(note).toBeGreaterThanOrEqual(40)
  expect(note).toBeLessThanOrEqual(120)
})

const runnable = ids.filter((id) => canRun(readLabFiles(folder, id)))

describe.each(runnable)('%s', (id) => {
  const lab = readLabFiles(folder, id)
  const programs = programsOf(lab)
  const services = servicesOf(lab.files, 'pattern')!
  let description: LabDescription
  /** Runs as shipped, each made once for all tests. */
  let make: MakeRun

  const specOf = (variant: string, scenario: string): RunSpec => {
    const seed = description.scenarios.find(({ id }) => id === scenario)?.seed ?? 1
    return { lab, variant, scenario, seed, knobs: {} }
  }
  const sweep = async (spec: SweepSpec) =>
    wrongWith((await spreadSweep(supervisor, spec, cores).done).result)
  const asShipped = async (variant: string, scenario: string) =>
    (await make(specOf(variant, scenario))).result

  beforeAll(async () => {
    const described = await supervisor.describe(lab)
    if (described.lab === null) throw new Error(described.error?.message)
    description = described.lab
    make = runsOf(supervisor, lab)
  })
  // Their traces are not kept for the labs that follow.
  afterAll(() => {
    make = runsOf(supervisor, lab)
  })

  test('the folder is complete, and its parts fit together', () => {
    expect(folderProblems(lab.files)).toEqual([])
    // `shop@v2.ts` is another program of `shop`.
    const files = Object.keys(services).map((name) => name.replace(/(@[^.]+)?\.ts$/, ''))
    expect([...description.services].sort()).toEqual([...new Set(files)].sort())
    expect(description.variants).toEqual(variantsOf(lab.files))
    expect(description.variants.length).toBeGreaterThan(1)
    for (const { variant } of description.scenarios) expect(description.variants).toContain(variant)
    expect(description.exercises.length).toBeGreaterThanOrEqual(3)
    const cards = lab.files['cards.md']!.match(/^## /gm)!.length
    expect(cards).toBeGreaterThanOrEqual(id === '_template' ? 3 : 4)
    expect(cards).toBeLessThanOrEqual(10)
  })

  test('footnotes in the note and in the code are the same', () => {
    const texts = Object.entries(lab.files).filter(([name]) => /^[\w-]+\/.*\.ts$/.test(name))
    const inCode = new Set(texts.flatMap(([, text]) => codeFootnotes(text)))
    expect([...inCode].sort((a, b) => a - b)).toEqual(noteOf(lab.files).footnotes)
  })

  test('live blocks name scenarios and variants that exist', () => {
    const scenarios = description.scenarios.map((scenario) => scenario.id)
    for (const { settings } of noteOf(lab.files).blocks) {
      if (settings.has('scenario')) expect(scenarios).toContain(settings.get('scenario'))
      if (settings.has('variant')) expect(description.variants).toContain(settings.get('variant'))
    }
  })

  const read = {
    ...lab.files,
    /** It proves notes with the same code. Not built yet while tests are listed. */
    get 'cli.js'() {
      return programText('cli.js')
    },
  }
  holds('every instant in the note happens, and every number is its run’s', read, async () => {
    return wrongIn('note.md', await provedNote(lab.files['note.md']!, description, make))
  })

  holds('a card stands at an instant that happens', read, async () => {
    const { figures } = noteOf(lab.files)
    const text = lab.files['cards.md']!
    const cards = parseCards(text)
    const asked = cards.ok ? cards.value.flatMap((card) => parseCard(card).question) : []
    const stands = asked.some(({ kind }) => kind === 'instant')
    const wrong = wrongIn('cards.md', await provedCards(text, figures, description, make))
    return [...(stands ? [] : ['cards.md: no question links to an instant']), ...wrong]
  })

  /** A variant that no scenario is meant for is no mistake but another right answer. */
  const isRight = (variant: string) =>
    variant === 'pattern' || description.scenarios.every((it) => it.variant !== variant)

  holds('what is right holds every check on every seed', programs, async () => {
    const right = description.variants.filter(isRight)
    const pairs = right.flatMap((variant) =>
      description.scenarios.map(({ id: scenario }) => ({ variant, scenario })),
    )
    let events = 0
    for (const { variant, scenario } of pairs) events += (await asShipped(variant, scenario)).events
    const seeds = seedsFor(events, services, isOnServer(lab))
    return allWrong(pairs, ({ variant, scenario }) =>
      sweep({ base: specOf(variant, scenario), mode: 'seeds', seeds }),
    )
  })

  holds('what is claimed of several runs is true on every seed', programs, async () => {
    const { comparisons = [], scenarios } = description
    if (comparisons.length === 0) return []
    const base = specOf('pattern', scenarios[0]!.id)
    return sweep({ base, mode: 'comparisons', seeds: isDeep ? 100 : 3 })
  })

  holds(
    'the pattern survives a crash at any line, where a scenario says so',
    programs,
    async () => {
      const { default: spec } = (await import(path.join(folder, id, 'lab.ts'))) as {
        default: LabSpec
      }
      const meant = description.scenarios.filter((it) => spec.scenarios[it.id]!.crashPoints)
      return allWrong(meant, async ({ id: scenario }) => {
        const base = specOf('pattern', scenario)
        // A scenario's `crashPoints` promises only that the lab survives crashes at SDK calls.
        if (isDeep) return sweep({ base, mode: 'crash-points', crashes: 'calls', seeds: 1 })
        const files = { ...lab.files, 'exercises.ts': survival(scenario) }
        const answer = { lab: { id, files }, exercise: 'survive', code: services }
        const { solved, runs, failed, error } = (await supervisor.judge(answer).done).verdict
        if (solved) return runs > 10 ? [] : [`${scenario}: only ${runs} runs`]
        return [`${scenario}: ${error?.message ?? `${failed?.check}: ${failed?.because}`}`]
      })
    },
  )

  holds('each mistake fails a named check wherever it is meant to be seen', programs, async () => {
    const meant = description.scenarios.filter(({ variant }) => !isRight(variant))
    if (meant.length === 0) return ['no scenario is meant for a mistake']
    return allWrong(meant, async ({ id: scenario, variant }) => {
      const { checks } = await asShipped(variant, scenario)
      const quiet = checks.some(isViolated) ? [] : [`${variant} passes in ${scenario}`]
      // A check that stumbles over the code proves no mistake.
      return [...quiet, ...told(checks, ({ judged }) => !judged)]
    })
  })

  holds('what sometimes happens does, and each check is asked somewhere', programs, async () => {
    const asked: CheckResult[] = []
    for (const { id: scenario, variant } of description.scenarios) {
      for (const one of new Set(['pattern', variant])) {
        asked.push(...(await asShipped(one, scenario)).checks)
      }
    }
    const seen = new Set(asked.filter(({ held }) => held).map(({ name }) => name))
    const named = new Set(asked.map(({ name }) => name))
    return description.checks.flatMap(({ kind, name }) => {
      if (!named.has(name)) return [`never asked: ${name}`]
      return kind === 'sometimes' && !seen.has(name) ? [`never seen: ${name}`] : []
    })
  })

  // Of the others tests/determinism makes sure.
  holds('the first run twice is the same run', programs, async () => {
    const { id: scenario, variant } = description.scenarios[0]!
    const { fingerprint } = await asShipped(variant, scenario)
    const { result: again } = await supervisor.run(specOf(variant, scenario)).done
    if (again.error !== null) return [`${scenario} again: ${again.error.message}`]
    const isPrint = /^[0-9a-f]{64}$/.test(fingerprint)
    const isSame = isPrint && again.fingerprint === fingerprint
    return isSame ? [] : [`${scenario}: ${fingerprint}, then ${again.fingerprint}`]
  })
})

/**
 * An exercise that the shipped code has solved: whichever service dies, before or after whichever
 * of its calls, the lab's checks hold. That is each line once or twice, not each request.
 */
const survival = (scenario: string) => `
  import { always, exercise } from 'orrery'
  export default [exercise({
    id: 'survive', title: '', task: '', scenario: '${scenario}', solution: [],
    check: always('it runs', () => undefined),
    trials: [{ crashPoints: true }],
  })]`

function wrongWith(result: SweepResult): string[] {
  const { variant, scenario, schedules, violations, unfinished, first, error } = result
  if (error !== null) return [`${variant} in ${scenario}: ${error.message}`]
  if (unfinished !== null) {
    return [
      `${variant} in ${scenario}: ${unfinished.count} without a verdict: ${unfinished.because}`,
    ]
  }
  if (violations === 0) return []
  const where = `seed ${first?.seed}: ${first?.check}: ${first?.because}`
  return [
    `${variant} in ${scenario}: ${violations} of ${schedules} broke a check, the first at ${where}`,
  ]
}
