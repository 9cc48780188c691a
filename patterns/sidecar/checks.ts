import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const requestRules: RequestRules = {
  order: {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      typeof body.card === 'string' &&
      Number.isInteger(body.quantity) &&
      body.quantity >= 1 &&
      body.quantity <= 100,
    identify: ({ body }) => body.id,
  },
}

interface WrittenLine {
  position: number
  written_ms: number
  message: string
}
interface StoredLine extends WrittenLine {
  source: string
  received_ms: number
}

export const maxBatchLines = 10
const source = 'checkout-pod-1'
const clockStartMs = Date.UTC(2026, 0, 1)

export const writtenLines = (run: Run) => run.table<WrittenLine>('checkout', 'log_lines')
const storedLines = (run: Run) => run.table<StoredLine>('collector', 'stored_lines')

export const cardNumber = /(?<!\d)\d{4}([ -]?)\d{4}\1\d{4}\1(\d{4})(?!\d)/g
export const maskCards = (text: string): string => text.replace(cardNumber, '****$1****$1****$1$2')

/** Returns the positions of the lines in a call to the collector. */
export function positionsOf({ payload }: CallView): number[] {
  return Array.isArray(payload?.lines)
    ? payload.lines.map((line: WrittenLine | null) => Number(line?.position))
    : []
}

/** Returns whether the run has no fault that could delay the shipper or the collector. */
export const isUndisturbed = (run: Run): boolean =>
  [...run.events('crash'), ...run.events('pause')].every(
    ({ instance }) => instance === 'checkout',
  ) &&
  ['partition', 'slow', 'drop', 'delay', 'duplicate'].every((kind) => run.events(kind).length === 0)

/** Returns each line's delivery delay. A missing line counts until the end of the run. */
export function deliveryDelays(run: Run): number[] {
  const receivedMs = new Map(storedLines(run).map((line) => [line.position, line.received_ms]))
  return writtenLines(run).map(
    (line) => (receivedMs.get(line.position) ?? clockStartMs + run.endMs) - line.written_ms,
  )
}

/** Returns the shipper's highest number of SQL statements in one second without a batch. */
export function idleStatements(run: Run): number {
  // The margin excludes the statements at startup and the checkpoint after a call.
  const marginMs = 50
  const calls = run
    .calls('collector', 'append')
    .filter((call) => positionsOf(call).length > 0)
    .map(({ sentMs }) => sentMs)
  const times = run
    .events('query')
    .filter(({ instance, atMs }) => instance === 'shipper' && atMs > marginMs)
    .map(({ atMs }) => atMs)
  const counts = times
    .filter((from) => !calls.some((at) => at > from - marginMs && at < from + 1_000 + marginMs))
    .map((from) => times.filter((at) => at >= from && at < from + 1_000 - 1e-6).length)
  return Math.max(0, ...counts)
}

/** Returns the stored lines that differ from the log after `transform` is applied to it. */
export function findWrongLines(run: Run, transform: (message: string) => string): Witness[] {
  const written = new Map(writtenLines(run).map((line) => [line.position, line]))
  const describe = (from: string, writtenMs: number, message: string) =>
    `${message} (source ${from}, writtenMs ${writtenMs})`
  return storedLines(run).flatMap((line) => {
    const original = written.get(line.position)
    const actual = describe(line.source, line.written_ms, line.message)
    const expected = original
      ? describe(source, original.written_ms, transform(original.message))
      : 'no such line'
    if (actual === expected) return []
    const batch = run
      .calls('collector', 'append')
      .find((call) => positionsOf(call).includes(line.position))
    const differsAt = [...actual].findIndex((letter, index) => letter !== expected[index])
    const [from, to] = [Math.max(0, differsAt - 24), differsAt + 24]
    const quote = (text: string) =>
      `\`${from > 0 ? '…' : ''}${text.slice(from, to)}${to < text.length ? '…' : ''}\``
    const because = `The collector stored line ${line.position} as ${quote(actual)}; expected ${original ? quote(expected) : expected}.`
    return [{ event: batch?.event, because, subject: `line ${line.position}` }]
  })
}

/**
 * Returns whether a line from this time must have arrived by the end of the run. A partition can
 * delay an order until after the shipper's last poll.
 */
const isDue = (run: Run, atMs: number): boolean => atMs + run.knobs.pauseMs + 150 <= run.endMs

export function findMissingLines(run: Run): Witness[] {
  const stored = new Set(storedLines(run).map(({ position }) => position))
  const written = writtenLines(run)
  const missing = written.filter(
    ({ position, written_ms }) => !stored.has(position) && isDue(run, written_ms - clockStartMs),
  )
  return missing.map(({ position, written_ms }) => ({
    event: run.events('crash').find(({ atMs }) => clockStartMs + atMs >= written_ms)?.event,
    because:
      `${missing.length} of the ${written.length} lines on the volume never reached the ` +
      `collector, including line ${position}; expected 0 missing lines.`,
    subject: `line ${position}`,
    missing: { service: 'collector', table: 'stored_lines', column: 'position', value: position },
  }))
}

/** Finds a batch that repeats more acknowledged lines than the latest crash can explain. */
export function findNeedlessResend(run: Run): Witness | undefined {
  const crashes = run
    .events('crash')
    .filter(({ instance }) => instance === 'shipper' || instance === 'database/pod')
  // A crash can prevent the shipper from saving its checkpoint until the target has restarted.
  const outages = crashes.map(({ event, instance }) => ({
    from: event,
    until:
      run.events('restart').find((next) => next.instance === instance && next.event > event)
        ?.event ?? Number.POSITIVE_INFINITY,
  }))
  const acknowledgedAt = new Map<number, number>()
  const repeatedByCrashCount = new Map<number, Set<number>>()
  for (const call of run.calls('collector', 'append')) {
    const crashCount = crashes.filter(({ event }) => event < call.event).length
    const repeated = repeatedByCrashCount.get(crashCount) ?? new Set<number>()
    repeatedByCrashCount.set(crashCount, repeated)
    for (const position of positionsOf(call)) {
      const acknowledgment = acknowledgedAt.get(position)
      if (acknowledgment === undefined) {
        if (call.outcome === 'ok') acknowledgedAt.set(position, call.endEvent)
      } else if (acknowledgment < call.event) {
        repeated.add(position)
        acknowledgedAt.set(position, call.outcome === 'ok' ? call.endEvent : acknowledgment)
        if (!outages.some(({ from, until }) => until > acknowledgment && from < call.event)) {
          return {
            event: call.event,
            because:
              `The shipper resent acknowledged line ${position} after 0 crashes; ` +
              'expected a resend only after a crash.',
            requirement: 'few-resends',
            subject: `line ${position}`,
          }
        }
      }
    }
    if (repeated.size > maxBatchLines) {
      return {
        event: call.event,
        because:
          `The shipper resent ${repeated.size} acknowledged lines after one crash; ` +
          `expected at most ${maxBatchLines}.`,
        requirement: 'few-resends',
      }
    }
  }
  return undefined
}

const maxAttemptsPerSecond = 30

/** Finds a line that the shipper retries so often that it would overload a failing collector. */
function findRetryStorm(run: Run): Witness | undefined {
  const attempts = new Map<number, number[]>()
  for (const call of run.calls('collector', 'append')) {
    for (const position of new Set(positionsOf(call))) {
      const earlier = (attempts.get(position) ?? []).filter((atMs) => atMs > call.sentMs - 1_000)
      attempts.set(position, [...earlier, call.sentMs])
      if (earlier.length < maxAttemptsPerSecond) continue
      const because =
        `The shipper sent line ${position} ${earlier.length + 1} times in one second; ` +
        `expected at most ${maxAttemptsPerSecond}.`
      return { event: call.event, because, subject: `line ${position}` }
    }
  }
  return undefined
}

/** Returns whether checkout was down at some time while the request was in flight. */
function overlapsCheckoutCrash(run: Run, { sentMs, endMs = run.endMs }: CallView): boolean {
  const ofCheckout = (kind: string) =>
    run.events(kind).filter(({ instance }) => instance === 'checkout')
  return ofCheckout('crash').some((crash) => {
    const restart = ofCheckout('restart').find(({ event }) => event > crash.event)
    return crash.atMs <= endMs && sentMs <= (restart?.atMs ?? run.endMs)
  })
}

/** Returns the event at which the pod and its volume were deleted. */
export const findPodDeletion = (run: Run): number | undefined =>
  run.events('state').find(({ instance, name }) => instance === 'kubelet' && name === 'pod')?.event

export function findDeletedLines(run: Run): Witness[] {
  const stored = new Set(storedLines(run).map(({ position }) => position))
  const lost = writtenLines(run).filter(({ position }) => !stored.has(position))
  const stoppedMs = Math.round(run.events('stop').at(-1)?.atMs ?? run.endMs)
  return lost.map(({ position }) => ({
    event: findPodDeletion(run),
    because: `The shipper stopped at ${stoppedMs} ms with ${lost.length} lines unsent, including line ${position}, and the volume was deleted; expected 0 unsent lines.`,
    subject: `line ${position}`,
  }))
}

/** The pod exists until the end of these scenarios, so every line has time to arrive. */
const withoutDeletion = ['killed', 'shipper-dies', 'without']

export default [
  eventually('Every line on the volume reaches the collector', findMissingLines, {
    id: 'every-line-checkout-wrote',
    role: 'invariant',
    scenarios: withoutDeletion,
  }),

  eventually('Every line leaves the pod before the pod is deleted', findDeletedLines, {
    id: 'lines-leave-before-deletion',
    role: 'demonstration',
    scenarios: ['pod-deleted'],
    // The shipper has no shutdown code, so it needs the time for one more poll.
    when: (run) => isUndisturbed(run) && run.knobs.graceMs >= run.knobs.pauseMs + 150,
  }),

  eventually(
    'Every confirmed order has the correct total and appears in the collector',
    (run) => {
      // An order ID can contain a card number, which a shipper is allowed to mask.
      const messages = storedLines(run).map(({ message }) => maskCards(message))
      return run
        .requests('order')
        .flatMap(({ outcome, payload, result, endEvent, endMs = 0 }): Witness[] => {
          if (outcome !== 'ok') return []
          const totalCents = payload.quantity * 1_250
          if (result?.id !== payload.id || result?.totalCents !== totalCents) {
            const because =
              `The response was ${JSON.stringify(result)}; ` +
              `expected order ${payload.id} with ${totalCents} cents.`
            return [{ event: endEvent, because, subject: payload.id }]
          }
          if (!isDue(run, endMs)) return []
          // The learner can reword the line.
          const facts = [maskCards(payload.id), String(totalCents)]
          if (messages.some((message) => facts.every((fact) => message.includes(fact)))) return []
          return [
            {
              because: `The collector has 0 lines that mention the order ${payload.id} and its ${totalCents} cents; expected 1.`,
              subject: payload.id,
            },
          ]
        })
    },
    { id: 'confirmed-orders-are-logged', role: 'invariant', scenarios: withoutDeletion },
  ),

  always(
    'The collector stores each line unchanged',
    (run) => findWrongLines(run, (message) => message),
    { id: 'lines-are-unchanged', role: 'invariant' },
  ),

  always('The shipper resends at most one acknowledged batch per crash', findNeedlessResend, {
    id: 'resends-are-bounded',
    role: 'invariant',
  }),

  always('The shipper sends the same line at most 30 times per second', findRetryStorm, {
    id: 'retries-are-paced',
    role: 'invariant',
  }),

  always(
    'No order fails while checkout is running',
    (run) => {
      const deletedMs = run.requests('deletePod')[0]?.sentMs ?? Infinity
      const failed = run
        .requests('order')
        .filter(({ sentMs }) => sentMs < deletedMs)
        .filter((request) => request.outcome !== 'ok' && !overlapsCheckoutCrash(run, request))
      return failed.map(({ event }) => ({
        event,
        because: `${failed.length} orders failed while checkout was running; expected 0.`,
      }))
    },
    { id: 'orders-succeed', role: 'demonstration' },
  ),

  always(
    'P95 delivery delay is at most the polling interval plus 150 ms',
    (run) => {
      const delays = deliveryDelays(run)
      const p95 = run.percentile(delays, 0.95)
      const limitMs = run.knobs.pauseMs + 150
      if (p95 <= limitMs) return undefined
      const lines = writtenLines(run).map((line, index) => ({
        atMs: line.written_ms - clockStartMs,
        delayMs: delays[index]!,
      }))
      return {
        ...evidence.values('Delivery delay of each line', lines, ({ delayMs }) => delayMs, {
          statistic: 0.95,
          atMost: limitMs,
          unit: 'ms',
        }),
        because: `P95 delivery delay was ${p95} ms; expected at most ${limitMs} ms.`,
      }
    },
    {
      id: '95-100-lines-after',
      role: 'performance',
      scenarios: withoutDeletion,
      when: isUndisturbed,
    },
  ),

  sometimes(
    'The collector receives a batch twice and stores it once',
    (run) => {
      const seen = new Set<number>()
      for (const call of run.calls('collector', 'append')) {
        if (call.startedMs === undefined) continue
        const positions = positionsOf(call)
        const repeated = positions.filter((position) => seen.has(position))
        const copies = storedLines(run).filter(({ position }) => repeated.includes(position))
        if (repeated.length > 0 && copies.length === repeated.length) {
          const because = `The collector received ${repeated.length} lines again and ignored them.`
          return { event: call.event, because }
        }
        for (const position of positions) seen.add(position)
      }
      return undefined
    },
    {
      id: 'batch-comes-twice-kept',
      role: 'demonstration',
      scenarios: ['shipper-dies'],
      never: 'The collector never received a batch twice and stored it once',
    },
  ),

  compare('While checkout is down, the sidecar ships the lines that the library cannot', {
    id: 'sidecar-outlives-application',
    runs: { library: { variant: 'naive' }, sidecar: { variant: 'pattern' } },
    measure: (run) => findMissingLines(run).length,
    unit: 'missing lines',
    holds: ({ library, sidecar }) => library > 0 && sidecar === 0,
  }),

  compare('A deleted pod loses lines unless its sidecar stops last', {
    id: 'sidecar-stops-last',
    runs: {
      together: { scenario: 'pod-deleted', variant: 'stop-together' },
      last: { scenario: 'pod-deleted', variant: 'pattern' },
    },
    measure: (run) => findDeletedLines(run).length,
    unit: 'lost lines',
    holds: ({ together, last }) => together > 0 && last === 0,
  }),

  compare('Checkout confirms the same number of orders with and without the sidecar', {
    id: 'checkout-is-independent',
    runs: {
      without: { scenario: 'without', variant: 'unread' },
      sidecar: { scenario: 'without', variant: 'pattern' },
    },
    measure: (run) => run.requests().filter(({ outcome }) => outcome === 'ok').length,
    unit: 'orders',
    holds: ({ without, sidecar }) => without > 0 && without === sidecar,
  }),

  compare('A shorter polling interval costs more reads while the service is idle', {
    id: 'idle-overhead',
    runs: {
      slow: { scenario: 'without', knobs: { pauseMs: 500 } },
      fast: { scenario: 'without', knobs: { pauseMs: 100 } },
    },
    measure: idleStatements,
    unit: 'reads per second',
    holds: ({ slow, fast }) => slow > 0 && fast >= 4 * slow,
  }),
]
