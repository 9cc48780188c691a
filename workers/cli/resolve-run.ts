/** From words to a run: finds the lab, asks it what it has, and refuses what it does not. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { parseNote } from '../../app/lab/parse-note.ts'
import { instead, listed, nearest } from '../../app/lab/suggestions.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import type { LabFiles, Problem, RunSpec } from '../../app/protocol/run.ts'
import type { Supervisor, Work } from '../../app/supervisor/supervisor.ts'
import { labIds, readLabFiles } from '../read-labs.ts'
import type { RunWords } from './args/request.ts'
import { UsageError } from './args/usage-error.ts'
import type { Terminal } from './output/terminal.ts'
import { readCode } from './read-code-folder.ts'

/** What a command works with. */
export interface Bench {
  readonly terminal: Terminal
  readonly supervisor: Supervisor
  /** The labs' folder. */
  readonly folder: string
  /** Work that an interrupt stops. */
  working(work: Work<unknown>): void
}

/** A lab whose own files do not stand. */
export class BrokenLab extends Error {
  override readonly name = 'BrokenLab'
  readonly problem: Problem

  constructor(problem: Problem) {
    super(problem.message)
    this.problem = problem
  }
}

/** A run that may be started, and what there is to tell about it. */
export interface Prepared {
  readonly spec: RunSpec
  readonly title: string
  readonly description: LabDescription
}

type Knob = LabDescription['knobs'][number]

/** Throws a {@link UsageError} for what the lab lacks, a {@link BrokenLab} if it does not stand. */
export async function prepare(
  { terminal, supervisor, folder }: Bench,
  words: RunWords,
): Promise<Prepared> {
  const lab = findLab(folder, words.lab)
  const end = terminal.progress(() => `starting ${lab.id} …`, 'never')
  const described = await supervisor.describe(lab)
  end()
  if (described.lab === null) throw new BrokenLab(described.error!)
  const description = described.lab
  const variant = words.variant || 'pattern'
  refuse('variant', variant, description.variants)
  const scenario = words.scenario ?? defaultScenario(description, variant)
  const scenarios = description.scenarios.map((it) => it.id)
  refuse('scenario', scenario, scenarios)
  const own = description.scenarios.find((it) => it.id === scenario)
  const tell = (line: string) => terminal.tell(line)
  const spec: RunSpec = {
    lab,
    variant,
    scenario,
    seed: words.seed ?? own?.seed ?? 1,
    knobs: readKnobs(words.knobs, description.knobs),
    ...(words.code === null ? {} : { code: readCode(words.code, lab, variant, tell) }),
    ...(words.faults.length === 0 ? {} : { faults: words.faults }),
    ...(words.host === 'threads' ? { host: words.host } : {}),
    ...(words.withoutScenarioFaults ? { withoutScenarioFaults: true } : {}),
  }
  const note = parseNote(lab.files['note.md'] ?? '')
  return { spec, title: note.ok ? note.value.title : lab.id, description }
}

/** The files of a lab. Throws a {@link UsageError} that names the valid ones. */
export function findLab(folder: string, id: string): LabFiles {
  const ids = labIds(folder)
  // The template is a lab like the others, only not listed.
  if (/^[\w-]+$/.test(id) && existsSync(path.join(folder, id, 'lab.ts'))) {
    return readLabFiles(folder, id)
  }
  throw new UsageError(`No lab is called "${id}": ${instead(id, ids)}`)
}

/** Somebody who asks for a variant wants to see what it does: its own scenario, if it has one. */
export function defaultScenario(description: LabDescription, variant: string): string {
  const { scenarios } = description
  const own = variant === 'pattern' ? undefined : scenarios.find((it) => it.variant === variant)
  return (own ?? scenarios[0])!.id
}

/** Throws a {@link UsageError} for a word that is not among the valid ones. */
export function refuse(what: string, word: string, valid: readonly string[]): void {
  if (valid.includes(word)) return
  throw new UsageError(`No ${what} is called "${word}": ${instead(word, valid)}`)
}

function readKnobs(
  written: ReadonlyMap<string, string>,
  knobs: readonly Knob[],
): Record<string, number | string> {
  const ids = knobs.map((knob) => knob.id)
  const values: Record<string, number | string> = {}
  for (const [id, text] of written) {
    refuse('knob', id, ids)
    values[id] = knobValue(knobs.find((knob) => knob.id === id)!, text)
  }
  return values
}

function knobValue(knob: Knob, text: string): number | string {
  if (knob.options !== null) {
    if (knob.options.includes(text)) return text
    const meant = nearest(text, knob.options)
    const suggestion = meant === undefined ? '' : ` Did you mean ${meant}?`
    throw new UsageError(`${knob.id} is ${alternatives(knob.options)}, not "${text}".${suggestion}`)
  }
  const value = Number(text)
  const low = knob.min ?? Number.NEGATIVE_INFINITY
  const high = knob.max ?? Number.POSITIVE_INFINITY
  if (text.trim() === '' || !Number.isFinite(value) || value < low || value > high) {
    const unit = knob.unit === '' ? '' : ` ${knob.unit}`
    throw new UsageError(`${knob.id} is a number from ${low} to ${high}${unit}, not "${text}".`)
  }
  return value
}

const alternatives = (words: readonly string[]) => listed(words).replace(/ and (?=[^ ]*$)/, ' or ')
