import type { History, Invariant, JudgingContext, Violation } from '../judge/history.ts'
import {
  describeWhen,
  formatTime,
  formatValue,
  selectAnswered,
  selectSent,
} from '../judge/history.ts'
import type {
  ChatMessage,
  Cursor,
  DeadlineReport,
  HalfOpenReport,
  NewMessage,
  Page,
  Receipt,
} from './protocol.ts'
import { deliveryMs, halfOpenMs, pageSize } from './protocol.ts'

/** A message as a response or a device reported it. */
interface Sighting extends ChatMessage {
  readonly at: Violation['at']
}

const selectReads = (history: History) => selectAnswered<Cursor, Page>(history, 'history')
const selectReceipts = (context: JudgingContext) =>
  context.externalRecords<Receipt>('users', 'received').map(({ value, at }) => ({ ...value, at }))
const selectDeadlines = (context: JudgingContext) =>
  context.externalRecords<DeadlineReport>('users', 'deadline')

function selectConfirmations(history: History): Sighting[] {
  const sends = selectAnswered<NewMessage, { sequence: number }>(history, 'send')
  return sends.map((at) => ({ ...at.args, sequence: at.answer!.sequence, at }))
}

/** The confirmations come first, because the request that stored a message explains it best. */
function listSightings(history: History, context: JudgingContext): Sighting[] {
  return [
    ...selectConfirmations(history).sort((a, b) => a.at.endMs - b.at.endMs),
    ...selectReceipts(context),
    ...selectReads(history).flatMap((at) => at.answer!.messages.map((item) => ({ ...item, at }))),
  ]
}

/** Returns the pairs of sightings that belong to one group but differ in a field. */
function findConflicts(
  sightings: readonly Sighting[],
  getGroup: (sighting: Sighting) => string,
  field: keyof ChatMessage,
): Sighting[][] {
  return [...Map.groupBy(sightings, getGroup).values()].flatMap(([first, ...others]) => {
    const rival = others.find((other) => other[field] !== first![field])
    return rival ? [[first!, rival].sort((a, b) => a.at.endMs - b.at.endMs)] : []
  })
}

function blame({ at, key }: Pick<Sighting, 'at' | 'key'>, predicate: string): Violation {
  return { at, subject: String(key), reason: `The message ${key} ${predicate}` }
}

const describePosition = ({ sequence, conversation }: ChatMessage): string =>
  `number ${formatValue(sequence)} in conversation ${conversation}`

function findWrongNumbers(history: History): Violation[] {
  const confirmations = selectConfirmations(history).sort((a, b) => a.at.endMs - b.at.endMs)
  const attempts = Map.groupBy(selectSent<NewMessage, unknown>(history, 'send'), (s) => s.args.key)
  return confirmations.flatMap((message) => {
    const got = `got ${describePosition(message)}`
    if (!Number.isInteger(message.sequence) || message.sequence < 1)
      return blame(message, `${got}, which is not a positive integer`)
    const { startMs } = attempts.get(message.key)![0]!
    const earlier = confirmations.find(
      ({ conversation, sequence, at }) =>
        conversation === message.conversation && sequence > message.sequence && at.endMs < startMs,
    )
    if (earlier === undefined) return []
    return blame(message, `${got}, although number ${earlier.sequence} was already confirmed`)
  })
}

function findGaps(history: History): Violation[] {
  return selectReads(history).flatMap((at) => {
    const { messages } = at.answer!
    const first = at.args.after + 1
    const index = messages.findIndex(({ sequence }, i) => sequence !== first + i)
    if (index < 0) return []
    const message = { ...messages[index]!, at }
    const expected = `history returned it in the place of number ${first + index}`
    return blame(message, `has ${describePosition(message)}, but ${expected}`)
  })
}

export const invariants: Invariant[] = [
  {
    id: 'no-duplicates',
    name: 'Each message appears once',
    findViolations: (history, context) =>
      findConflicts(listSightings(history, context), ({ key }) => key, 'sequence').map(([a, b]) =>
        blame(b!, `appears as number ${formatValue(a!.sequence)} and as ${describePosition(b!)}`),
      ),
  },
  {
    id: 'order',
    name: 'Each conversation has one order, without gaps',
    findViolations: (history, context) => [
      ...findConflicts(listSightings(history, context), describePosition, 'key').map(([a, b]) =>
        blame(b!, `got ${describePosition(b!)}, which already belonged to ${a!.key}`),
      ),
      ...findWrongNumbers(history),
      ...findGaps(history),
    ],
  },
  {
    id: 'complete-history',
    name: 'The history has every confirmed or delivered message',
    findViolations(history, context) {
      const known = [
        ...selectConfirmations(history).map((item) => ({ ...item, verb: 'confirmed' })),
        ...selectReceipts(context).map((item) => ({ ...item, verb: 'delivered' })),
      ]
      return selectReads(history).flatMap((read) => {
        const { conversation, after } = read.args
        const missing = known
          .filter((item) => item.conversation === conversation && item.at.endMs < read.startMs)
          .filter(({ sequence }) => sequence > after && sequence <= after + pageSize)
          .find(({ key }) => !read.answer!.messages.some((message) => message.key === key))
        if (missing === undefined) return []
        const origin = `was ${missing.verb} at ${formatTime(missing.at.endMs)}`
        const result = `the history of its conversation lacked it ${describeWhen(read, context)}`
        return blame({ ...missing, at: read }, `${origin}, but ${result}`)
      })
    },
  },
  {
    id: 'recipients',
    name: 'Messages arrive unchanged, and only for members',
    findViolations(history, context) {
      const sends = selectSent<NewMessage, unknown>(history, 'send')
      const originals = new Map(sends.map(({ args }) => [args.key, args]))
      const changed = listSightings(history, context).flatMap((message) => {
        const original = originals.get(message.key)
        if (original === undefined) {
          const reason = `A message has the key ${formatValue(message.key)}, which no user sent`
          return { at: message.at, reason }
        }
        const fields = ['conversation', 'sender', 'text'] as const
        const field = fields.find((name) => message[name] !== original[name])
        if (field === undefined) return []
        const [found, sent] = [message[field], original[field]].map(formatValue)
        return blame(message, `arrived with the ${field} ${found} instead of ${sent}`)
      })
      const leaked = selectReceipts(context)
        .filter(({ isMember }) => !isMember)
        .map((item) => blame(item, `reached ${item.device}, who is not in its conversation`))
      return [...changed, ...leaked]
    },
  },
  {
    id: 'delivery',
    name: 'Every device shows a message within 2 s',
    appliesTo: ({ overlappingTransactions }) => !overlappingTransactions,
    findViolations: (_history, context) =>
      selectDeadlines(context).flatMap(
        ({ value: { key, device, openedMs, delayMs, obstacle }, at }) => {
          if (delayMs !== null) return []
          const confirmedMs = at.endMs - deliveryMs
          const handler = context.findInstance('send', confirmedMs)
          const origin = `was confirmed by ${handler} at ${formatTime(confirmedMs)}`
          const result = `${device} did not show it by ${formatTime(at.endMs)}`
          const instance = context.findInstance('GET /', openedMs)
          const cause = obstacle ?? `The device was connected to ${instance} and got no push`
          return blame({ key, at }, `${origin}, but ${result}. ${cause}`)
        },
      ),
    measure(_history, context) {
      const delays = selectDeadlines(context).map(({ value }) => value.delayMs ?? Infinity)
      return { value: Math.max(0, ...delays), limit: deliveryMs, unit: 'ms' }
    },
  },
  {
    id: 'half-open',
    name: 'A half-open connection is closed within 12 s',
    appliesTo: ({ streams }) => Boolean(streams?.['lost signals']),
    findViolations: (_history, { externalRecords, findInstance }) =>
      externalRecords<HalfOpenReport>('users', 'halfOpen').map(({ value, at }) => {
        const loss = `At ${formatTime(at.endMs - halfOpenMs)}, ${value.device} lost its signal`
        const instance = findInstance('GET /', value.openedMs)
        return { at, reason: `${loss}, but ${instance} still held its connection 12 s later` }
      }),
  },
]
