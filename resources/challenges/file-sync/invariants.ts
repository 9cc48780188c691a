import type { History, Invariant, JudgingContext, Violation } from '../judge/history.ts'
import {
  describeWhen,
  formatTime,
  formatValue,
  selectAnswered,
  selectSent,
} from '../judge/history.ts'
import {
  type ChangePage,
  type DeadlineReport,
  type Download,
  describeEdit,
  describeFile,
  type Edit,
  type FileId,
  type Outcome,
  type Receipt,
  syncMs,
} from './protocol.ts'
import { findExcessUploads, findWrongTransfers } from './transfer-invariants.ts'

/** A version as a response or a device reported it. */
interface Sighting extends Receipt {
  readonly at: Violation['at']
  /** Undefined if no edit of the file has these hashes. */
  readonly edit: Edit | undefined
}

const selectDownloads = (history: History) => selectAnswered<FileId, Download>(history, 'download')
const selectDeadlines = (context: JudgingContext) =>
  context.externalRecords<DeadlineReport>('users', 'deadline')

const selectEdits = (history: History) =>
  ['begin', 'remove'].flatMap((method) => selectSent<Edit, unknown>(history, method))

/** Returns the responses of `commit` and `remove`, each with its edit. */
function selectOutcomes(history: History) {
  const edits = new Map(selectEdits(history).map(({ args }) => [args.key, args]))
  return ['commit', 'remove']
    .flatMap((method) => selectAnswered<Pick<Edit, 'key'>, Outcome | null>(history, method))
    .map((at) => ({ ...at.answer, edit: edits.get(at.args.key)!, at }))
    .sort((a, b) => a.at.endMs - b.at.endMs)
}

/** The confirmations come first, because the request that stored a version explains it best. */
function listSightings(history: History, context: JudgingContext): Sighting[] {
  const identify = (file: FileId, hashes: unknown) => `${describeFile(file)} ${hashes ?? null}`
  const edits = new Map(selectEdits(history).map(({ args }) => [identify(args, args.hashes), args]))
  const confirmed = selectOutcomes(history)
    .filter(({ status }) => status === 'saved')
    .map(({ edit, version, at }) => {
      const { account, path, hashes = null } = edit
      return { account, path, hashes, version: version!, edit, at }
    })
  const listed = [
    ...context.externalRecords<Receipt>('users', 'received').map((r) => ({ ...r.value, at: r.at })),
    ...selectAnswered<FileId, Partial<ChangePage> | null>(history, 'changes').flatMap((at) =>
      [...(at.answer?.changes ?? [])].map((item) => ({ ...item, account: at.args.account, at })),
    ),
    ...selectDownloads(history).flatMap((at) =>
      at.answer?.file ? { ...at.answer.file, ...at.args, at } : [],
    ),
  ]
  const identified = listed.map((item) => ({
    ...item,
    edit: edits.get(identify(item, item.hashes)),
  }))
  return [...confirmed, ...identified]
}

const listSavedEdits = (history: History, context: JudgingContext) =>
  listSightings(history, context).flatMap(({ edit, ...rest }) => (edit ? { ...rest, edit } : []))

/** Returns the pairs of items that belong to one group but differ in a value, in order of time. */
function findRivals<Item extends Pick<Sighting, 'at'>>(
  items: readonly Item[],
  getGroup: (item: Item) => string,
  getValue: (item: Item) => unknown,
): [Item, Item][] {
  return [...Map.groupBy(items, getGroup).values()].flatMap(([first, ...others]) => {
    const rival = others.find((other) => getValue(other) !== getValue(first!))
    if (rival === undefined) return []
    return [rival.at.endMs < first!.at.endMs ? [rival, first!] : [first!, rival]]
  })
}

function blame({ at, edit }: { at: Violation['at']; edit: Edit }, predicate: string): Violation {
  return { at, subject: edit.key, reason: `${describeEdit(edit)} ${predicate}` }
}

const describeBase = (edit: Edit): string => `${describeFile(edit)} ${edit.baseVersion}`

function findRepeatedEdits(history: History, context: JudgingContext): Violation[] {
  const saved = listSavedEdits(history, context)
  const repeated = findRivals(
    saved,
    ({ edit }) => edit.key,
    ({ version }) => version,
  ).map(([a, b]) => blame(b, `was saved twice, as the versions ${a.version} and ${b.version}`))
  const refused = selectOutcomes(history).flatMap((outcome) => {
    const own = saved.find(({ edit }) => edit.key === outcome.edit.key)
    if (outcome.status !== 'conflict' || own === undefined) return []
    return blame(outcome, `was refused as a conflict, but it is version ${own.version} of the file`)
  })
  return [...repeated, ...refused]
}

function findLostEdits(history: History, context: JudgingContext): Violation[] {
  const saved = listSavedEdits(history, context)
  const winners = findRivals(
    saved,
    ({ edit }) => describeBase(edit),
    ({ edit }) => edit.key,
  ).map((pair) => {
    const [{ edit: loser }, { edit }] =
      pair[0].version <= pair[1].version ? pair : [pair[1], pair[0]]
    const result = loser.hashes ? 'overwrote the edit' : 'restored the file after the deletion'
    const origin = `both started from version ${edit.baseVersion}`
    return blame({ edit, at: pair[1].at }, `${result} ${loser.key}, although ${origin}`)
  })
  const sent = Map.groupBy(selectEdits(history), ({ args }) => describeBase(args))
  const refused = selectOutcomes(history)
    .filter(({ status }) => status === 'conflict')
    .filter(({ edit }) => !saved.some((item) => item.edit.key === edit.key))
    .filter(({ edit }) => sent.get(describeBase(edit))!.every(({ args }) => args.key === edit.key))
    .map((outcome) => blame(outcome, 'was refused, although no other edit had changed the file'))
  return [...winners, ...refused]
}

function findWrongVersions(history: History, context: JudgingContext): Violation[] {
  const sightings = listSightings(history, context)
  const userFiles = new Set(selectEdits(history).map(({ args }) => describeFile(args)))
  const contents = new Set(selectEdits(history).map(({ args }) => `${args.account} ${args.hashes}`))
  return sightings.flatMap(({ edit, at, ...change }) => {
    if (edit !== undefined) {
      if (Number.isInteger(change.version) && change.version > edit.baseVersion) return []
      const expected = `it needs an integer above its base version ${edit.baseVersion}`
      return blame({ at, edit }, `got the version ${formatValue(change.version)}, but ${expected}`)
    }
    // A design can keep the loser of a conflict under a new path.
    const file = describeFile(change)
    if (!userFiles.has(file) && contents.has(`${change.account} ${change.hashes}`)) return []
    const hashes = formatValue(change.hashes)
    return { at, reason: `A version of ${file} has the hashes ${hashes}, which no device saved` }
  })
}

function findOutdatedDownloads(history: History, context: JudgingContext): Violation[] {
  const known = Map.groupBy(listSavedEdits(history, context), describeFile)
  const removals = selectSent<Edit, Outcome | null>(history, 'remove')
  return selectDownloads(history).flatMap((at) => {
    const name = describeFile(at.args)
    const file = at.answer?.file
    const mayBeDeleted = removals.some(
      ({ args, startMs, answer }) =>
        describeFile(args) === name && startMs < at.endMs && answer?.status !== 'conflict',
    )
    if (!file && mayBeDeleted) return []
    const missed = known
      .get(name)
      ?.find((item) => item.at.endMs < at.startMs && item.version > (file?.version ?? 0))
    if (missed === undefined) return []
    const origin = `was version ${missed.version} at ${formatTime(missed.at.endMs)}`
    const result = `download returned ${file ? `version ${file.version}` : 'no file'}`
    return blame({ ...missed, at }, `${origin}, but ${result} ${describeWhen(at, context)}`)
  })
}

export const invariants: Invariant[] = [
  { id: 'saved-once', name: 'Each edit is saved once', findViolations: findRepeatedEdits },
  {
    id: 'contents',
    name: 'Every version has its own chunks, intact',
    findViolations: (history, context) => [
      ...findWrongTransfers(history),
      ...findWrongVersions(history, context),
    ],
  },
  { id: 'conflicts', name: 'One edit of each version wins', findViolations: findLostEdits },
  {
    id: 'latest-version',
    name: 'A download has the latest version',
    findViolations: findOutdatedDownloads,
  },
  {
    id: 'change-log',
    name: 'A cursor skips no change',
    // The workload follows the cursors, so it reports these violations itself.
    findViolations: () => [],
  },
  {
    id: 'convergence',
    name: 'Every device has a change within 3 s',
    appliesTo: ({ workload, overlappingTransactions }) =>
      Boolean(workload?.devices) && !overlappingTransactions,
    findViolations: (_history, context) =>
      selectDeadlines(context).flatMap(({ value: { key, reason } }) => {
        if (reason === undefined) return []
        const overdue = context.externalRecords<string>('users', 'overdue')
        return { at: overdue.find(({ value }) => value === key)!.at, subject: key, reason }
      }),
    measure(_history, context) {
      const delays = selectDeadlines(context).map(({ value }) => value.delayMs ?? Infinity)
      return { value: Math.max(0, ...delays), limit: syncMs, unit: 'ms' }
    },
  },
  {
    id: 'small-uploads',
    name: 'A device uploads only what is missing',
    appliesTo: ({ workload }) => Boolean(workload?.hasLargeFiles),
    findViolations: findExcessUploads,
  },
]
