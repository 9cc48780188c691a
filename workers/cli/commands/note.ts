/** `note`: what a lab's note and cards say of its runs, compared with those runs. */
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { toJson } from '../../../app/formats/json.ts'
import { parseCards } from '../../../app/lab/cards.ts'
import { describeMissingPart } from '../../../app/lab/lab-files.ts'
import { parseNote } from '../../../app/lab/parse-note.ts'
import { runInWords } from '../../../app/note/resolve-run.ts'
import { type MakeRun, runsOf } from '../../../app/note/run-cache.ts'
import {
  missingOn,
  type Proof,
  provedCards,
  provedNote,
  withNumbers,
} from '../../../app/note/verify-note.ts'
import type { LabDescription } from '../../../app/protocol/lab-description.ts'
import type { LabFiles } from '../../../app/protocol/run.ts'
import { counted } from '../../../app/trace/text/format-value.ts'
import type { Request } from '../args/request.ts'
import { grouped } from '../output/table.ts'
import type { Terminal } from '../output/terminal.ts'
import { type Bench, BrokenLab, findLab } from '../resolve-run.ts'

type NoteRequest = Extract<Request, { command: 'note' }>

/** A text of a lab that speaks of runs. */
interface Text {
  readonly file: 'note.md' | 'cards.md'
  readonly text: string
  prove(makeRun: MakeRun, what?: 'instants'): Promise<readonly Proof[]>
}

/** Proves, prints, and answers the exit code: 1 where a text is not true. */
export async function note(bench: Bench, request: NoteRequest): Promise<number> {
  const { terminal, supervisor, folder } = bench
  const { lab: id, json, write, seeds } = request
  const lab = findLab(folder, id)
  const problems = problemsOf(lab)
  for (const problem of problems) terminal.tell(`${id}/${problem}`)
  if (problems.length > 0) return 1
  const end = terminal.progress(() => `making the runs of ${id}'s note …`, json ? 'never' : 'once')
  const described = await supervisor.describe(lab)
  if (described.lab === null) throw new BrokenLab(described.error!)
  const makeRuns = () => runsOf(supervisor, lab)
  const makeRun = makeRuns()
  const others = Array.from({ length: seeds }, (_, index) => index + 1)
  const told: Told[] = []
  for (const { file, text, prove } of textsOf(lab, described.lab)) {
    const proofs = await prove(makeRun)
    const missing = await missingOn(others, (make) => prove(make, 'instants'), makeRuns)
    const corrected = write ? withNumbers(text, proofs) : text
    if (corrected !== text) writeFileSync(path.join(folder, id, file), corrected)
    told.push(...proofs.map((it) => ({ file, ...it, missingOn: missing.get(it.at) ?? [] })))
  }
  end()
  const isWrong = (proof: Proof) => proof.problem !== null && !isWritten(proof, write)
  if (json) await terminal.print(toJson(told))
  else {
    for (const file of new Set(told.map((proof) => proof.file))) {
      const own = told.filter((proof) => proof.file === file)
      await terminal.print(...own.flatMap((proof) => linesOf(terminal, proof, request)))
      const sum = `${counted(own.length, 'place')} in ${id}/${file}, ${own.filter(isWrong).length} wrong`
      await terminal.print(terminal.style('dim', `${sum}.`))
    }
  }
  return told.some(isWrong) ? 1 : 0
}

/** What keeps a text from being read, in sentences. */
function problemsOf({ files }: LabFiles): readonly string[] {
  const read = { 'note.md': parseNote, 'cards.md': parseCards }
  return Object.entries(read).flatMap(([file, parse]) => {
    if (files[file] === undefined) return describeMissingPart(files, file)
    const parsed = parse(files[file])
    return parsed.ok ? [] : parsed.problems.map((problem) => `${file}: ${problem}`)
  })
}

function textsOf({ files }: LabFiles, lab: LabDescription): readonly Text[] {
  const [note, cards] = [files['note.md'] ?? '', files['cards.md'] ?? '']
  const head = parseNote(note)
  const figures = head.ok ? head.value.figures : {}
  return [
    { file: 'note.md', text: note, prove: (make, what) => provedNote(note, lab, make, what) },
    {
      file: 'cards.md',
      text: cards,
      prove: (make, what) => provedCards(cards, figures, lab, make, what),
    },
  ]
}

type Told = Proof & { readonly file: Text['file']; readonly missingOn: readonly number[] }

/** The run's number was put in place of another. */
const isWritten = ({ address, found }: Proof, write: boolean) =>
  write && address.startsWith('=') && found !== null

function linesOf(terminal: Terminal, proof: Told, { write, seeds }: NoteRequest): string[] {
  const { line, text, address, run, found, event, problem, missingOn: missing } = proof
  const where = run === null ? '' : terminal.style('dim', `  ${runInWords(run)}`)
  const lines = [`${String(line).padStart(4)}  [${text}](${address})${where}`]
  const add = (style: 'dim' | 'green' | 'red' | 'yellow', sentence: string) =>
    lines.push(terminal.style(style, `      ${sentence}`))
  if (problem !== null) {
    if (isWritten(proof, write)) add('green', `${found} is written now`)
    else add('red', problem)
  } else if (event !== null) add('dim', `event ${grouped(event)}  ${found}`)
  if (missing.length > 0) {
    add('yellow', `missing on ${missing.length} of ${seeds} seeds: ${missing.join(', ')}`)
  }
  return lines
}
