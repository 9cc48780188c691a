/** Keeps the command line from running the code of a replay without the user's approval. */
import { createInterface } from 'node:readline'
import { isatty } from 'node:tty'
import { listInputCode } from '../../app/analysis/inputs/inspect-inputs.ts'
import type { Replay } from '../../app/analysis/replay/replay-format.ts'
import type { LabFileMap } from '../../app/model/lab/lab-files.ts'
import { formatList } from '../../app/model/lab/name-suggestions.ts'
import { splitFaultList } from '../../app/model/protocol/input-settings.ts'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import { pluralize } from '../../app/model/trace/text/format-value.ts'
import { resolveStartingCode } from '../../app/simulation/judging/exercise/exercise-files.ts'
import { hashCodeForConsent, readConsentRecords } from '../consent-records.ts'
import { defaultDataFolder } from '../data-folder.ts'
import { listLabIds, readLabFiles } from '../read-labs.ts'
import { UsageError } from './args/usage-error.ts'
import { escapeControlCharacters } from './output/input-report.ts'
import type { ReplayPlan } from './plan-replay.ts'
import type { CliCommandContext } from './resolve-run-arguments.ts'

type NamedText = readonly [name: string, text: string]

/** Lists the code that a plan takes from its replay, and that is neither known nor approved. */
export async function listUnapprovedCode(
  context: CliCommandContext,
  replay: Replay,
  { lab, knownCode, isEmbedded }: ReplayPlan,
): Promise<string[]> {
  const inputs = listInputCode(splitFaultList(replay.faults))
  const embedded = (isEmbedded && replay.files) || {}
  let unknown: NamedText[] = [embedded, replay.code, inputs].flatMap(Object.entries)
  // The sources are ordered by their cost, and most replays need only the first.
  const sources: (() => Promise<Iterable<string>>)[] = [
    async () => ['', ...knownCode].map(hashCodeForConsent),
    async () => readApprovedHashes(),
    async () => (isEmbedded ? [] : hashFiles(await listStartingCode(context, lab))),
    async () => hashFiles(readShippedLabs(context.folder)),
  ]
  for (const readHashes of sources) {
    if (unknown.length === 0) break
    const hashes = new Set(await readHashes())
    unknown = unknown.filter(([, text]) => !hashes.has(hashCodeForConsent(text)))
  }
  return unknown.map(([name]) => name)
}

const hashFiles = (all: readonly LabFileMap[]): string[] =>
  all.flatMap(Object.values).map(hashCodeForConsent)

const readShippedLabs = (folder: string): LabFileMap[] =>
  listLabIds(folder).map((id) => readLabFiles(folder, id).files)

function readApprovedHashes(): Iterable<string> {
  const records = readConsentRecords(defaultDataFolder())
  return typeof records === 'string' ? [] : records.trusted
}

/** The starting code of an exercise is part of its lab, although no file contains its text. */
async function listStartingCode(
  { supervisor }: CliCommandContext,
  lab: LabFiles,
): Promise<LabFileMap[]> {
  const { exercises = [] } = (await supervisor.describe(lab)).lab ?? {}
  return exercises.flatMap((exercise) => {
    try {
      return [resolveStartingCode(lab.files, exercise).overrides]
    } catch {
      // An invalid exercise has no starting code.
      return []
    }
  })
}

const maxNamedFiles = 5

/** Asks in the terminal. Throws a {@link UsageError} if there is none, or if the user declines. */
export async function requestApproval(file: string, names: readonly string[]): Promise<void> {
  const files = names.filter((name) => !/^input-\d+\.(sql|redis)$/.test(name))
  const inputCount = names.length - files.length
  const others = files.length - maxNamedFiles
  const listed = [
    ...files.slice(0, maxNamedFiles),
    ...(others > 0 ? [pluralize(others, 'other file')] : []),
    ...(inputCount > 0 ? [`the SQL or the scripts of ${pluralize(inputCount, 'input')}`] : []),
  ]
  const warning = escapeControlCharacters(
    `${file} contains code that you have not approved: ${formatList(listed)}. ` +
      'The code can do anything that your own programs can do.',
  )
  if (!isatty(0) || !isatty(2))
    throw new UsageError(`${warning} Read it in the file. To run it, add --approve-code.`)
  const answer = await ask(`${warning}\nRun it? [y/N] `)
  if (!/^y(es)?$/i.test(answer.trim())) throw new UsageError(`The code in ${file} was not run.`)
}

/** Ctrl-C and the end of the input count as an empty answer. */
function ask(question: string): Promise<string> {
  const keyboard = createInterface({ input: process.stdin, output: process.stderr })
  return new Promise((resolve) => {
    keyboard.once('close', () => resolve(''))
    keyboard.question(question, (answer) => {
      resolve(answer)
      keyboard.close()
    })
  })
}
