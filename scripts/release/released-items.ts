/** Maintains the tables in `resources/released-ids`, which map released text to stable IDs. */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fnv1a } from '../../app/analysis/formats/fnv1a.ts'
import type { NamedCheck } from '../../app/model/lab/check-ids.ts'
import { parseFlashcards } from '../../app/model/lab/parse-flashcards.ts'
import { parseNote } from '../../app/model/lab/parse-note.ts'
import type { ParseResult } from '../../app/model/lab/parse-result.ts'
import { listCardItems } from '../../app/progress/ids/card-history.ts'
import {
  findReleasedItem,
  type LabItem,
  type LabItemKind,
  labItemKinds,
  type ReleasedIdTable,
  type ReleasedItem,
} from '../../app/progress/ids/released-ids.ts'
import { listPredictionItems } from '../../app/progress/ids/saved-answers.ts'
import { readReleasedIdTable } from '../../main/labs/released-id-tables.ts'
import { getResourcePath } from '../../workers/content-paths.ts'

type LabItems = Readonly<Record<LabItemKind, readonly LabItem[]>>
type ImportChecks = (file: string) => Promise<{ default: readonly NamedCheck[] }>

/** Lists the cards, predictions, checks, and comparisons of a lab. A removed lab has none. */
export async function readLabItems(folder: string, importChecks: ImportChecks): Promise<LabItems> {
  if (!existsSync(folder)) return { cards: [], predictions: [], checks: [] }
  const parseFile = <Value>(name: string, parse: (text: string) => ParseResult<Value>) => {
    const file = path.join(folder, name)
    const result = parse(readFileSync(file, 'utf8'))
    if (!result.ok) throw new Error(`${file}: ${result.problems.join(' ')}`)
    return result.value
  }
  const checks = (await importChecks(path.join(folder, 'checks.ts'))).default
  return {
    cards: listCardItems(parseFile('cards.md', parseFlashcards)),
    predictions: listPredictionItems(parseFile('note.md', parseNote).markdown),
    checks: checks.map(({ id, name }) => ({ id, text: name })),
  }
}

const formatMarker = (kind: LabItemKind, id: string) =>
  kind === 'checks' ? `{ id: '${id}' }` : `{#${id}}`

/** Returns what the author must do about a released item, or null if it is in order. */
function findItemProblem(
  kind: LabItemKind,
  items: readonly LabItem[],
  table: ReleasedIdTable,
  released: ReleasedItem,
) {
  const { id, text, retired } = released
  const sameText = items.find((item) => item.text === text)
  if (retired !== undefined) {
    if (typeof retired !== 'string' || retired.trim() === '') return '"retired" must give a reason.'
    const isInUse = sameText !== undefined || items.some((item) => item.id === id)
    if (isInUse) return 'It is retired, but the lab still uses its ID or its text.'
    const hasWording = table[kind].some(
      (entry) => entry.id === id && (entry.question ?? entry.text),
    )
    if (kind !== 'predictions' || hasWording) return null
    return 'Add its last wording as "question", which Earlier work shows with a saved answer.'
  }
  const current = findReleasedItem(items, table[kind], released)
  if (current === undefined) {
    const marker = formatMarker(kind, id)
    return `It is missing. Add ${marker} to its new wording, or add "retired" with a reason to its entry.`
  }
  const lost = Object.values(released.options ?? {}).find((one) => !current.options?.includes(one))
  if (lost !== undefined) return `It has no option "${lost}". Update the value in its "options".`
  if (sameText?.id !== undefined && sameText.id !== id)
    return `The lab gives it the ID ${sameText.id}. Use the same ID in the lab and in the table.`
  if (sameText !== undefined && sameText !== current)
    return `"${current.text}" has its ID, but another item has its text. Reword that item.`
  return null
}

/** Covers everything that an author must not edit, which is the released text. */
function computeChecksum(table: ReleasedIdTable): string {
  return fnv1a(JSON.stringify(labItemKinds.map((kind) => table[kind].map(({ text }) => text))))
}

/** Explains each released item of a lab that users' data could no longer be connected to. */
export function findReleasedIdProblems(table: ReleasedIdTable, current: LabItems): string[] {
  const problems = labItemKinds.flatMap((kind) =>
    table[kind].flatMap((released) => {
      const problem = findItemProblem(kind, current[kind], table, released)
      return problem === null ? [] : [`${kind}: "${released.text ?? released.id}": ${problem}`]
    }),
  )
  const isEmpty = labItemKinds.every((kind) => table[kind].length === 0)
  if ('checksum' in table ? table.checksum === computeChecksum(table) : isEmpty) return problems
  return [
    ...problems,
    'The released text in the table has changed. Do not edit "text", or add or remove entries.',
  ]
}

/** Lists the released items of a lab with their IDs, and the problems with them. */
export function describeReleasedIds(labsFolder: string, lab: string, current: LabItems) {
  const table = readReleasedIdTable(labsFolder, lab)
  const lines = labItemKinds.flatMap((kind) => [
    `Released ${kind}:`,
    ...table[kind].flatMap((released) => {
      const now = findReleasedItem(current[kind], table[kind], released)?.text
      return [
        `  ${formatMarker(kind, released.id)}  ${released.text ?? ''}`,
        ...(now === undefined || now === released.text ? [] : [`      now: ${now}`]),
        ...(released.retired === undefined ? [] : [`      retired: ${released.retired}`]),
      ]
    }),
  ])
  return { lines, problems: findReleasedIdProblems(table, current) }
}

/** Adds the IDs of a release to a lab's table. Existing entries do not change. */
export function recordReleasedIds(labsFolder: string, lab: string, items: LabItems): void {
  const before = readReleasedIdTable(labsFolder, lab)
  const extend = (kind: LabItemKind): ReleasedItem[] => {
    const known = new Set(before[kind].map(({ id }) => id))
    const added = items[kind].flatMap(({ id }) => (id === undefined || known.has(id) ? [] : { id }))
    return [...before[kind], ...added]
  }
  const table = {
    cards: extend('cards'),
    predictions: extend('predictions'),
    checks: extend('checks'),
  }
  const folder = getResourcePath(labsFolder, 'released-ids')
  mkdirSync(folder, { recursive: true })
  const json = JSON.stringify({ checksum: computeChecksum(table), ...table }, null, 2)
  writeFileSync(path.join(folder, `${lab}.json`), `${json}\n`)
}
