/** Turns the chosen steps into the rows of a history, with notes that follow from their events. */

import type { StoryNote, StoryRow } from '../../model/protocol/story-types.ts'
import { groupBy } from '../../model/trace/collections.ts'
import { EventKind } from '../../model/trace/format.ts'
import { getRejectionCode } from '../../model/trace/message-endpoints.ts'
import { formatDuration, formatTime, pluralize } from '../../model/trace/text/format-value.ts'
import { readFrame } from '../../model/trace/websocket-frames.ts'
import { splitFields } from './abridge-data.ts'
import { getDurationMs, getSignature, overlaps, type Step } from './collect-steps.ts'
import { createRow } from './create-row.ts'
import type { Focus } from './find-focus.ts'
import { describeLockWait } from './lock-notes.ts'
import { formatReason, formatResponse, shorten, shortenData } from './step-text.ts'

/** A shorter step gets no note about its duration. */
const notableMs = 20
const maxCommits = 3

/** A series is about when its steps start, so their requests are shown without responses. */
const isInSeries = ({ counted, anchor, harmEvent }: Focus, step: Step): boolean =>
  counted.length > 2 &&
  harmEvent === anchor.event &&
  counted.includes(anchor) &&
  counted[0]!.activity !== anchor.activity &&
  counted.some(
    ({ activity, event }) =>
      activity === step.activity && step.event <= event && event <= step.endEvent,
  )

/** A response has its own row if something that concerns it happens while the caller waits. */
export function hasResponseRow(focus: Focus, step: Step, chosen: readonly Step[]): boolean {
  if ((step.kind !== 'call' && step.kind !== 'delivery') || step.endEvent === 0) return false
  if (!step.isError && readFrame(focus.trace, step.event) !== null) return false
  if (step.replyEvent > 0 && step.faults.some(({ event }) => event > step.replyEvent)) return true
  const isAside = step.activity !== focus.anchor.activity && step.endEvent > focus.harmEvent
  if (isAside || isInSeries(focus, step)) return false
  const isPlainAck = /^(ack|ok|\{\})$/.test(step.output) && !focus.files.isOwnLane(step.to)
  if (isPlainAck && step !== focus.anchor) return false
  const isBeside = (lane: number) =>
    lane === step.from ||
    (lane !== step.to && chosen.some(({ from, to }) => from === step.from && to === lane))
  return chosen.some(
    ({ event, from, activity }) =>
      event > step.event &&
      event < step.endEvent &&
      (activity === step.activity ? !isBeside(from) : step === focus.anchor),
  )
}

function describeQueue({ trace, index }: Focus, step: Step): StoryNote[] {
  const { startEvent, event, to } = step
  const waitUs =
    startEvent && trace.time(startEvent) - trace.time(trace.parent(startEvent) || event)
  const cpuWaitUs =
    step.kind === 'work' && step.endEvent > 0
      ? getDurationMs(trace, step) * 1_000 - trace.value(event)
      : 0
  if (Math.max(waitUs, cpuWaitUs) < 5_000) return []
  const ahead = index.steps.filter(
    (other) =>
      other.to === to &&
      other.activity !== step.activity &&
      other.event < event &&
      other.replyEvent > event,
  )
  const value = [...groupBy(ahead, ({ name }) => name)]
    .sort((a, b) => b[1].length - a[1].length)
    .slice(0, 2)
    .map(([name, { length }]) => `${length} × ${name}`)
    .join(', ')
  const notes: StoryNote[] = waitUs > 0 ? [{ kind: 'queued', value: formatDuration(waitUs) }] : []
  return value === '' ? notes : [...notes, { kind: 'behind', value }]
}

/** Relates a step to the similar steps before it. */
function describeRepetition(focus: Focus, step: Step, chosen: readonly Step[]): StoryNote[] {
  const { trace, index, keys, isNamed } = focus
  if (!/call|publish|statement/.test(step.kind) || step.transaction?.end === step) return []
  const notes: StoryNote[] = []
  const siblings = index.byActivity.get(step.activity)!
  const previous = siblings.findLast(
    ({ event, from, to, name, input }) =>
      event < step.event &&
      from === step.from &&
      trace.lane(to).service === trace.lane(step.to).service &&
      name === step.name &&
      input === step.input,
  )
  if (previous?.isError && previous.endEvent < step.event) {
    const waitUs = trace.time(step.event) - trace.time(previous.endEvent)
    notes.push({ kind: 'retry', value: waitUs === 0 ? '0 ms' : formatDuration(waitUs) })
  }
  if (focus.counted.some(({ activity, name }) => activity === step.activity && name === step.name))
    return notes
  const rival = chosen.findLast(
    (other) => index.isClient(other.from) && other.event < step.event && overlaps(other, step),
  )
  const writes = ({ activity }: Step) =>
    chosen.some((other) => other.activity === activity && other.commits.length > 0)
  const isOnAnchor = [rival, step].some(
    (item) =>
      item?.activity === focus.anchor.activity ||
      (item && keys.some(({ steps }) => steps.has(item))),
  )
  if (rival && isOnAnchor && index.isClient(step.from) && (writes(step) || writes(rival)))
    notes.push({ kind: 'overlap', value: formatTime(trace.time(rival.event)) })
  const signature = getSignature(trace, step)
  const isOfSubject = isNamed && step.kind === 'publish' && keys[0]?.steps.has(step)
  const alike = (isOfSubject ? [...keys[0]!.steps] : siblings).filter(
    (other) => other.name === step.name && getSignature(trace, other) === signature,
  )
  const shown = alike.filter((other) => chosen.includes(other))
  const isFanOut =
    trace.request(step.event) === 0 && new Set(alike.map(({ to }) => to)).size === alike.length
  if (!isFanOut && shown.at(-1) === step && alike.length > Math.max(2, shown.length))
    notes.push({ kind: 'repeats', value: String(alike.length) })
  return notes
}

/** States the interval of background work, such as polling, at its first step in the history. */
function describeInterval(
  { trace, index }: Focus,
  step: Step,
  chosen: readonly Step[],
): StoryNote[] {
  const isSame = (other: Step) => other.name === step.name && other.from === step.from
  if (
    trace.request(step.event) > 0 ||
    index.isClient(step.from) ||
    !/call|statement/.test(step.kind)
  )
    return []
  if (
    chosen.some(
      (other) => other.event < step.event && (isSame(other) || other.activity === step.activity),
    )
  )
    return []
  const times = index.steps
    .filter((other) => isSame(other) && other.to === step.to)
    .map(({ event }) => trace.time(event))
  const gaps = times
    .slice(1)
    .map((time, at) => time - times[at]!)
    .sort((a, b) => a - b)
  const [low = 0, median = 0, high = 0] = [1, 2, 3].map(
    (quarter) => gaps[(gaps.length * quarter) >> 2],
  )
  return gaps.length >= 3 && high < low * 1.2
    ? [{ kind: 'interval', value: formatDuration(median) }]
    : []
}

function describeOutcome({ trace, anchor, isTimed }: Focus, step: Step): StoryNote[] {
  const { kind, endEvent, replyEvent, transaction } = step
  if (transaction && !transaction.end && /^(insert|update|delete)/i.test(step.input))
    return [{ kind: 'uncommitted', value: '' }]
  if (endEvent === 0) return /call|delivery/.test(kind) ? [{ kind: 'unanswered', value: '' }] : []
  if (step.arrivalEvent > endEvent)
    return [{ kind: 'arrives', value: formatTime(trace.time(step.arrivalEvent)) }]
  if (replyEvent > endEvent) return [{ kind: 'late', value: formatTime(trace.time(replyEvent)) }]
  const tookMs = getDurationMs(trace, step)
  const plannedMs = /sleep|work/.test(kind) ? trace.value(step.event) / 1_000 : 0
  const isCentral = isTimed && step.activity === anchor.activity
  const isNotable = tookMs - plannedMs >= (isCentral ? notableMs / 2 : notableMs * 5)
  if (!isNotable || /\d ms/.test(step.output)) return []
  return [{ kind: 'took', value: formatDuration(tookMs * 1_000) }]
}

const describeOverwrite = ({ lostUpdate }: Focus, step: Step): StoryNote[] =>
  lostUpdate?.overwriting.write === step ? [{ kind: 'overwrites', value: lostUpdate.cell }] : []

const readHeldUs = (reason: string): number => Number(/held for ([\d.]+)/.exec(reason)![1]) * 1000

function describeFaults({ trace }: Focus, faults: Step['faults']): StoryNote[] {
  // A message can be delayed first and then lost, so only its last fault counts.
  return faults.slice(-1).map(({ kind, event }) => {
    if (kind === 'held')
      return { kind, value: formatDuration(readHeldUs(formatReason(trace, event))) }
    if (kind === 'hold') return { kind, value: formatDuration(trace.value(event)) }
    const route = [trace.instance(event), trace.peer(event)].map((lane) => trace.lane(lane).name)
    return { kind, value: route.filter(Boolean).join(' → ') }
  })
}

const rowKinds: Partial<Record<Step['kind'], StoryRow['kind']>> = {
  call: 'request',
  publish: 'message',
  delivery: 'message',
  statement: 'statement',
}

function listCommits({ commits }: Step, wanted: readonly RegExp[]): string[] {
  const first = wanted.flatMap((pattern) => commits.find((text) => pattern.test(text)) ?? [])
  const count = commits.length > maxCommits ? maxCommits - 1 : maxCommits
  // A batch also inserts or deletes the rows of other keys.
  const getTable = (text: string) => /^[+−] \w+/.exec(text)?.[0] ?? text
  const related = commits.filter(
    (text) =>
      wanted.some((pattern) => pattern.test(text)) || !first.map(getTable).includes(getTable(text)),
  )
  const shown = [...new Set([...first, ...(commits.length > 2 ? related : commits)])].slice(
    0,
    count,
  )
  const rest = commits.length - shown.length
  const texts = shown.map((text) => shortenData(text, 84, wanted))
  return rest > 0 ? [...texts, `… ${pluralize(rest, 'row')}`] : texts
}

/** A payload that the request has already shown is reduced to its first field. */
function abridgeInput(step: Step, chosen: readonly Step[]): string {
  const { kind, name, input, event, activity } = step
  const sort = (text: string) => text.split(', ').sort().join()
  const isRepeated = chosen.some(
    (other) =>
      other.activity === activity && other.event < event && sort(other.input) === sort(input),
  )
  const [first, second] = splitFields(input)
  // The first field does not tell the calls of a fan-out apart.
  const isAmbiguous = chosen.some(
    (other) =>
      other.activity === activity &&
      other.name === name &&
      kind === 'call' &&
      other.input !== input &&
      other.input.startsWith(`${first}, `),
  )
  return isRepeated && !isAmbiguous && kind !== 'statement' && input.length > 36 && second
    ? `${first}${second.startsWith(',') ? ',' : ' ·'} …`
    : input
}

/** A long result that is shown beside its request does not repeat the request's fields. */
function omitEcho({ kind, name, input, output, isError }: Step): string {
  if (kind !== 'call' || isError || output.length <= 56) return output
  // An object store confirms a write with the metadata of the object.
  if (name === 'PutObject') return 'ok'
  const trim = (field: string) => field.replace(/^, /, '')
  const sent = [`key: ${input}`, ...splitFields(input).map(trim)]
  const fields = splitFields(output)
  const rest = fields.filter((field) => !sent.includes(trim(field)))
  return rest.length > 0 && rest.length < fields.length ? `${trim(rest.join(''))}, …` : output
}

export function listStepRows(focus: Focus, step: Step, chosen: readonly Step[]): StoryRow[] {
  const { trace, terms, keys, isNamed } = focus
  const { kind, event, endEvent, replyEvent, from, to, activity, isError } = step
  const wanted = [...new Set([...keys.slice(0, isNamed ? 1 : 0), ...terms.keys, ...terms.values])]
    .map(({ pattern }) => pattern)
    .concat(/create (unique )?index[^;]{0,90}/i)
  const isSplit = hasResponseRow(focus, step, chosen)
  const isOnReturn = (fault: { event: number }) =>
    isSplit && replyEvent > 0 && fault.event > replyEvent
  const isStatement = kind === 'statement'
  const isOwn = focus.files.rateOwnership(step) === 1
  const commits = listCommits(step, wanted)
  // Committed rows say more than the statement and its result.
  const isImplied = (text: string) =>
    commits.length > 0 &&
    terms.keys.every(({ pattern }) => !pattern.test(text) || pattern.test(commits.join()))
  const isHttp = kind === 'call' && step.input.startsWith('/')
  const length = step === focus.anchor || focus.files.rateOwnership(step) > 0 ? 84 : 56
  // The deliveries of one message already have numbers.
  const position =
    kind === 'delivery' && focus.counted.at(-1)?.notes[0]?.kind === 'redelivery'
      ? 0
      : focus.counted.indexOf(step) + 1
  const isBare = isInSeries(focus, step)
  const abridge = (text: string, room: number, isProse: boolean) =>
    isProse
      ? shorten(text, room, wanted)
      : shortenData(text, room, wanted, (field) => terms.countWords(field) > 0)
  const output =
    isBare || isImplied(step.output)
      ? ''
      : abridge(
          isSplit ? step.output : omitEcho(step),
          step === focus.anchor ? 120 : length,
          isError,
        )
  const handler = focus.files.search(step)
  const outcome = isBare ? [] : describeOutcome(focus, step)
  const outbound = step.faults.filter((fault) => !isOnReturn(fault))
  const rowKind = readFrame(trace, event) === null ? rowKinds[kind] : 'message'
  const first = createRow(focus, rowKind ?? 'local', event, [from, to], {
    activity,
    label: isStatement ? '' : shorten(isHttp ? step.name.split(' ')[0]! : step.name, 48, wanted),
    detail:
      (!isOwn || step.input === 'commit') && isImplied(step.input)
        ? ''
        : abridge(
            abridgeInput(step, chosen),
            isStatement && isOwn ? 240 : length,
            /statement|log|error/.test(kind),
          ),
    result: isSplit ? '' : output,
    commits,
    isError: isError && !isSplit && !isBare,
    notes: [
      ...(position > 0
        ? [{ kind: 'counted', value: `${position}/${focus.counted.length}` } as const]
        : []),
      ...step.notes,
      ...describeLockWait(focus, step),
      ...describeOverwrite(focus, step),
      ...describeFaults(focus, outbound),
      ...describeRepetition(focus, step, chosen),
      ...describeInterval(focus, step, chosen),
      ...(isBare ? [] : describeQueue(focus, step)),
      ...(isSplit ? [] : outcome),
    ],
    location: focus.files.locate(event) ?? handler,
  })
  if (!isSplit) return [first]
  // The callee can have succeeded although the caller sees an error.
  const isLost = isError && replyEvent > 0 && trace.kind(replyEvent) === EventKind.reply
  const faults = describeFaults(focus, step.faults.filter(isOnReturn))
  const sent =
    isLost && faults.length > 0 ? shortenData(formatResponse(trace, replyEvent), 40, []) : ''
  // A timeout is no message from the callee.
  const isLocal =
    faults.length === 0 &&
    trace.kind(endEvent) === EventKind.reject &&
    getRejectionCode(trace, endEvent) === 'timeout'
  const response = createRow(focus, 'response', endEvent, isLocal ? [from] : [to, from], {
    activity,
    detail: sent || output,
    result: sent && output,
    isError,
    notes: [...faults, ...outcome],
    location: (isLocal ? null : handler) ?? first.location,
  })
  return [first, response]
}
