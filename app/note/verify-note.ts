/** Compares what a note says of its runs with those runs. */

import { parseCards } from '../lab/cards.ts'
import { parseNote } from '../lab/parse-note.ts'
import { instead } from '../lab/suggestions.ts'
import type { LabDescription } from '../protocol/lab-description.ts'
import { rowText } from '../trace/text/format-trace.ts'
import type { Inline } from './inline-types.ts'
import { lineOf, linksIn, linksOf, type PlacedLink, questionsOf, spacedAddresses } from './links.ts'
import { canStandFor, writtenAs } from './number-format.ts'
import { type Block, parseBlocks, parseCard, type Question } from './parse-blocks.ts'
import { plainText } from './parse-inline.ts'
import { type Instant, placeOf } from './resolve-instant.ts'
import { type Figures, numberOf } from './resolve-number.ts'
import { type MeantRun, meantRun, runInWords } from './resolve-run.ts'
import type { MakeRun } from './run-cache.ts'

/** A place of a note that speaks of a run, and what that run says. */
export interface Proof {
  /** Place of the link's `[` in the note's file, and its line, from 1. */
  readonly at: number
  readonly line: number
  readonly text: string
  /** `=stillOut`, `@crash:order`. */
  readonly address: string
  /** Null where none could be made out. */
  readonly run: MeantRun | null
  /** The run's number as the note would write it, or its event in words; null where none is. */
  readonly found: string | null
  /** Of an instant: the row of that event. */
  readonly event: number | null
  /** A sentence, if the note is not true. */
  readonly problem: string | null
}

type Told = Pick<Proof, 'run' | 'found' | 'event' | 'problem'>
const nothing = { run: null, found: null, event: null }
const wrong = (problem: string, run: MeantRun | null = null): Told => ({ ...nothing, run, problem })

/** What is looked at: instants alone, or numbers too. */
type Looked = 'all' | 'instants'

/**
 * Proves every number and every instant of a `note.md`, in order, or its instants alone. A note
 * that can't be read has nothing to prove.
 */
export async function provedNote(
  file: string,
  lab: LabDescription,
  makeRun: MakeRun,
  what: Looked = 'all',
): Promise<readonly Proof[]> {
  const note = parseNote(file)
  if (!note.ok) return []
  const { figures, markdown } = note.value
  const blocks = parseBlocks(markdown)
  const unused = unusedFigures(file, linksOf(file, blocks), figures)
  const proofs = await provedLinks({ file, parts: blocks, figures }, lab, makeRun, what)
  return inOrder([...unused, ...proofs])
}

/** The same of a `cards.md`; its numbers may be figures of the note's head. */
export async function provedCards(
  file: string,
  figures: Figures,
  lab: LabDescription,
  makeRun: MakeRun,
  what: Looked = 'all',
): Promise<readonly Proof[]> {
  const cards = parseCards(file)
  if (!cards.ok) return []
  const parts = cards.value.map(parseCard).flatMap((card) => [...card.question, ...card.answer])
  return inOrder(await provedLinks({ file, parts, figures }, lab, makeRun, what))
}

const inOrder = (proofs: readonly Proof[]) => proofs.toSorted((a, b) => a.at - b.at)

interface Text {
  readonly file: string
  readonly parts: readonly (Block | Inline)[]
  readonly figures: Figures
}

async function provedLinks(
  { file, parts, figures }: Text,
  lab: LabDescription,
  makeRun: MakeRun,
  what: Looked,
): Promise<readonly Proof[]> {
  const proofs: Proof[] = spacedAddresses(file).map((it) => ({
    ...it,
    ...nothing,
    line: lineOf(file, it.at),
  }))
  const instants = new Map<Instant, Proof>()
  for (const { link, ...place } of linksOf(file, parts)) {
    if (link.kind === 'number' && what === 'instants') continue
    const told =
      link.kind === 'number'
        ? await provedNumber(link, lab, figures, makeRun)
        : await provedInstant(link.at, lab, makeRun)
    const proof = { ...place, text: plainText([link]), ...told }
    if (link.kind === 'instant') instants.set(link.at, proof)
    proofs.push(proof)
  }
  for (const question of questionsOf(parts)) judge(question, instants, proofs, file)
  return proofs
}

/**
 * Where links of a text lead nowhere on other seeds: place of the link → those seeds. `makeRuns` is
 * asked anew for each seed, so that no more than a text's runs are kept.
 */
export async function missingOn(
  seeds: readonly number[],
  prove: (makeRun: MakeRun) => Promise<readonly Proof[]>,
  makeRuns: () => MakeRun,
): Promise<ReadonlyMap<number, readonly number[]>> {
  const missing = new Map<number, number[]>()
  for (const seed of seeds) {
    const make = makeRuns()
    const proofs = await prove((run) => make({ ...run, seed }))
    for (const { at, address, problem } of proofs) {
      if (problem !== null && address.startsWith('@'))
        missing.set(at, [...(missing.get(at) ?? []), seed])
    }
  }
  return missing
}

/** The text with each number as its run has it. */
export function withNumbers(file: string, proofs: readonly Proof[]): string {
  let corrected = file
  for (const { at, address, found, text } of [...proofs].sort((a, b) => b.at - a.at)) {
    if (!address.startsWith('=') || found === null || found === text) continue
    const end = corrected.indexOf('](', at)
    corrected = `${corrected.slice(0, at + 1)}${found}${corrected.slice(end)}`
  }
  return corrected
}

async function provedNumber(
  { text, source, run: name }: Inline & { kind: 'number' },
  lab: LabDescription,
  figures: Figures,
  makeRun: MakeRun,
): Promise<Told> {
  if (name === null) return wrong(namesNoRun)
  const run = meantRun(name, lab)
  if (typeof run === 'string') return wrong(run)
  const reading = await numberOf(source, figures, lab, await makeRun(run))
  if ('problem' in reading) return wrong(reading.problem, run)
  const found = writtenAs(text, reading)
  if (found === text) return { run, found, event: null, problem: null }
  const problem = canStandFor(text, reading)
    ? `The note says ${text}, the run ${found} (\`${source}\`, ${runInWords(run)}).`
    : `"${text}" is no number: write ${found}, and words outside the brackets.`
  return { run, found, event: null, problem }
}

const namesNoRun =
  'No run is named before this number: a link (@scenario/variant) or {run scenario="…"} names one.'

async function provedInstant(
  instant: Instant,
  lab: LabDescription,
  makeRun: MakeRun,
): Promise<Told> {
  if (instant.run === null) return wrong('The first moment names no run: `@scenario/variant/…`.')
  const run = meantRun(instant.run, lab)
  if (typeof run === 'string') return wrong(run)
  const panes = [...paneNames, ...lab.charts.map(({ title }) => title)]
  if (instant.pane !== null && !panes.includes(instant.pane)) {
    return wrong(`There is no pane "${instant.pane}": ${instead(instant.pane, panes)}`, run)
  }
  const made = await makeRun(run)
  const event = placeOf(instant, lab, made)
  if (typeof event === 'string') return wrong(`${event} (${runInWords(run)})`, run)
  return { run, found: rowText(made.trace, event, 0).trim(), event, problem: null }
}

/** What the title of a link to an instant may say, besides a chart's title. */
const paneNames = ['latency', 'errors', 'throughput', 'sequence', 'tables', 'checks']

/** A question is decided by the run if exactly one answer comes true; the others need not. */
function judge(
  { asked, answers }: Question,
  instants: ReadonlyMap<Instant, Proof>,
  proofs: Proof[],
  file: string,
): void {
  const linked = answers.flatMap(({ at }) => (at === null ? [] : [instants.get(at)!]))
  const [true1, true2] = linked.filter(({ event }) => event !== null)
  if (true1 !== undefined && true2 === undefined) {
    for (const proof of linked) proofs[proofs.indexOf(proof)] = { ...proof, problem: null }
  } else if (true1 !== undefined || linked.length === 0) {
    const text = plainText(asked.flatMap((block) => ('inside' in block ? block.inside : [])))
    const [first] = linksIn(asked)
    const moment = first?.kind === 'instant' ? instants.get(first.at) : undefined
    const at = (linked[0] ?? moment)?.at ?? Math.max(0, file.indexOf(text.slice(0, 20)))
    const problem =
      linked.length === 0
        ? 'No answer is a link: which one does the run prove?'
        : `Two answers are links, and both come true: \`${true1!.address}\`, \`${true2!.address}\`.`
    proofs.push({ ...nothing, at, line: lineOf(file, at), text, address: '', problem })
  }
}

function unusedFigures(
  file: string,
  links: readonly PlacedLink[],
  figures: Figures,
): readonly Proof[] {
  const used = new Set(links.map(({ address }) => address))
  return Object.keys(figures)
    .filter((name) => !used.has(`=${name}`))
    .map((name) => {
      const at = Math.max(0, file.search(new RegExp(`^\\s*- ${name}:`, 'm')))
      const problem = `\`${name}\` is in the head and nowhere in the text.`
      return { ...nothing, at, line: lineOf(file, at), text: name, address: `=${name}`, problem }
    })
}
