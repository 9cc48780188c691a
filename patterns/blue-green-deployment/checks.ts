import {
  always,
  type CallView,
  compare,
  type EventView,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const requestRules: RequestRules = {
  pay: {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      Number.isInteger(body.amount) &&
      body.amount >= 6 &&
      body.amount <= 2 ** 31 - 1,
    identify: ({ body }) => body.id,
  },
  receipt: { isValid: ({ body }) => typeof body.id === 'string' },
}

export const listFailed = (run: Run) => run.requests().filter(({ outcome }) => outcome !== 'ok')
export const listForwarded = (run: Run) =>
  [...run.calls('shop', 'pay'), ...run.calls('shop', 'receipt')]
    .filter(({ from }) => from.startsWith('router'))
    .sort((a, b) => a.event - b.event)
const listPayments = (run: Run) => run.requests().filter(({ method }) => method === 'pay')
const listCharges = (run: Run) =>
  run
    .calls('bank', 'charge')
    .filter(({ payload, startedMs }) => !payload.isTest && startedMs !== undefined)
const getPrice = ({ payload }: CallView): number => payload.amount - (payload.voucher ? 5 : 0)
const getEvent = (call: CallView) => (call.outcome === 'pending' ? call.event : call.endEvent)

const hasFaults = (run: Run) =>
  ['crash', 'pause', 'partition'].some((kind) => run.events(kind).length > 0)
export const isGoodRelease = (run: Run) => run.knobs.defect === 'none' && !hasFaults(run)

/** Returns the version that an instance ran at a trace event. */
export const getVersion = (run: Run, name: string, event: number): string =>
  run.events('launch').findLast((launch) => launch.peer === name && launch.event < event)?.payload
    ?.version ?? 'v1'
const isGreen = (run: Run, { to, event }: CallView) => getVersion(run, to, event) === 'v2'

export const listRoutes = (run: Run) =>
  run
    .events('state')
    .filter(({ instance, name }) => instance.startsWith('router') && name === 'live')
export const findCutover = (run: Run) => listRoutes(run).find(({ payload }) => payload === 'green')
export function findRollback(run: Run) {
  const cutover = findCutover(run)
  return (
    cutover &&
    listRoutes(run).find(({ event, payload }) => event > cutover.event && payload === 'blue')
  )
}

/** Returns the versions of the deployed instances after each launch and each stop. */
function listFleets(run: Run) {
  const fleet = new Map(['shop#1', 'shop#2', 'shop#3'].map((name) => [name, 'v1']))
  const draining = new Set<string>()
  const initial = { event: 0, versions: [...fleet.values()] }
  const changes = ['launch', 'drain', 'crash', 'stop']
    .flatMap((kind) => run.events(kind))
    .sort((a, b) => a.event - b.event)
    .map(({ event, kind, instance, peer, payload }) => {
      if (kind === 'launch') {
        fleet.set(peer, payload?.version ?? 'v1')
        draining.delete(peer)
      } else if (kind === 'drain') draining.add(peer)
      else if (kind === 'stop' || draining.has(instance)) fleet.delete(instance)
      return { event, versions: [...fleet.values()] }
    })
  return [initial, ...changes]
}

/** Requires that three instances of `expected` remain and that the router uses them. */
export function findWrongOutcome(run: Run, expected?: string): Witness | undefined {
  const { versions } = listFleets(run).at(-1)!
  const routed = listRoutes(run).at(-1)?.payload === 'green' ? 'v2' : 'v1'
  const version = expected ?? routed
  if (routed === version && versions.length === 3 && versions.every((item) => item === version))
    return undefined
  return {
    because: `At the end, the router uses ${routed}, and the instances run ${versions.join(', ') || 'nothing'}. Expected only three instances of ${version}.`,
  }
}

/**
 * Returns the time of green's first crash or failed request, if it is well within the observation
 * period.
 */
export function findFirstFailureMs(run: Run): number | undefined {
  const cutover = findCutover(run)
  if (!cutover) return undefined
  // The deployer cannot observe a crash during startup if the instance recovers before its first
  // response, and that response precedes the cutover.
  const recoveredDuringStartup = (instance: string, atMs: number) => {
    const first = run.calls('shop').find(({ to, outcome }) => to === instance && outcome === 'ok')
    return first !== undefined && first.endMs! > atMs && first.endMs! <= cutover.atMs
  }
  const crashes = run
    .events('crash')
    .filter(({ instance, event }) => getVersion(run, instance, event) === 'v2')
    .filter(({ instance, atMs }) => !recoveredDuringStartup(instance, atMs))
  const failed = listForwarded(run).filter((call) => call.outcome !== 'ok' && isGreen(run, call))
  const firstMs = Math.min(
    ...crashes.map(({ atMs }) => atMs),
    ...failed.map(({ endMs }) => endMs ?? Infinity),
  )
  return firstMs < cutover.atMs + run.knobs.watchMs - 20
    ? Math.max(firstMs, cutover.atMs)
    : undefined
}

function listInterrupted(run: Run): Witness[] {
  const stops = run.events('stop')
  const crashes = run.events('crash')
  // A paused instance accepts no requests, so it cannot drain those that arrive during the pause.
  const wasNeverAccepted = ({ to, startedMs }: CallView) =>
    startedMs === undefined && run.events('pause').some(({ instance }) => instance === to)
  return listForwarded(run)
    .filter((call) => !wasNeverAccepted(call))
    .filter(({ outcome }) => outcome === 'lost')
    .filter(({ to, sentMs, endMs }) =>
      stops.some(({ instance, atMs }) => instance === to && atMs >= sentMs && atMs <= endMs!),
    )
    .filter(
      ({ to, from, sentMs, endMs }) =>
        !crashes.some(
          ({ instance, atMs }) => [to, from].includes(instance) && atMs >= sentMs && atMs <= endMs!,
        ),
    )
    .map(({ endEvent, to, payload }) => ({
      event: endEvent,
      because: `${to} stopped while ${payload.id} was in flight. Expected the request to finish first.`,
      subject: [payload.id, to],
    }))
}

/** Tells whether the shop failed to produce a receipt although its query had found the order. */
const rejectsStoredOrder = (run: Run, { method, request }: CallView): boolean =>
  method === 'receipt' &&
  run
    .calls('shop', 'receipt')
    .some((call) => call.request === request && call.outcome === 'failed') &&
  run.events('execute').some((event) => event.request === request && event.value > 0)

/** PostgreSQL names the column if a statement does not fit the schema. */
export const listUnreadable = (run: Run): Witness[] =>
  listFailed(run)
    .filter((call) => /column/.test(call.error ?? '') || rejectsStoredOrder(run, call))
    .map(({ endEvent, payload, error }) => ({
      event: endEvent,
      because: `A request for ${payload.id} failed with "${error}". Expected data that both versions can use.`,
      subject: payload.id,
    }))

function findWrongReceipt(run: Run): Witness | undefined {
  const forwarded = listForwarded(run)
  const payments = forwarded.filter(
    ({ method, outcome }) => method === 'pay' && outcome !== 'refused',
  )
  for (const call of forwarded) {
    if (call.method !== 'receipt' || call.outcome !== 'ok') continue
    const payment = payments.find(({ payload }) => payload.id === call.payload.id)
    const { result } = call
    const isConfirmed = payment?.outcome === 'ok' && payment.endMs! < call.sentMs
    const charges = listCharges(run).filter(({ payload }) => payload.id === call.payload.id)
    // The shop stores an order before it calls the bank.
    const isStored = isConfirmed || charges.some(({ sentMs }) => sentMs < call.sentMs)
    if (result === null && !isStored) continue
    const isCharged = charges.some(
      ({ outcome, endMs }) => outcome === 'ok' && endMs! <= call.endMs!,
    )
    const status = isConfirmed || (isCharged && result?.status === 'paid') ? 'paid' : 'pending'
    const amount = payment && getPrice(payment)
    const expected: Record<string, unknown> = { status, amount }
    if (payment && isGreen(run, call)) {
      expected.priority = status === 'paid' && isGreen(run, payment) && getPrice(payment) >= 50
    }
    const exists = payment !== undefined && payment.sentMs <= call.endMs!
    const keys = Object.keys({ ...expected, ...result })
    if (exists && keys.every((key) => result?.[key] === expected[key])) continue
    return {
      event: call.endEvent,
      because: `${call.to} returned the receipt \`${JSON.stringify(result)}\`. Expected \`${JSON.stringify(exists ? expected : null)}\`.`,
    }
  }
  return undefined
}

const getOrders = (run: Run) => new Map(run.table('shop', 'orders').map((row) => [row.id, row]))

export default [
  always('Stopping an instance interrupts no request', listInterrupted, {
    id: 'switch-cuts-nobody-off',
    role: 'invariant',
  }),

  always(
    'No request fails during a good release',
    (run) => {
      const failed = listFailed(run)
      return (
        failed[0] && {
          event: getEvent(failed[0]),
          ...evidence.count('Failed requests', failed, { atMost: 0 }),
          because: `${failed.length} of ${run.requests().length} requests failed. Expected no failures.`,
        }
      )
    },
    { id: 'zero-downtime', role: 'performance', when: isGoodRelease },
  ),

  eventually(
    'Every charged order is completed unless a fault interrupts it',
    (run) => {
      const orders = getOrders(run)
      const failed = listFailed(run)
      return listCharges(run)
        .filter(({ payload }) => orders.get(payload.id)?.status === 'pending')
        .map(({ event, payload }) => ({
          event: failed.find((request) => request.payload.id === payload.id)?.endEvent ?? event,
          because: `The bank charged ${payload.id}, but the order is still pending. Expected a paid order.`,
          subject: payload.id,
        }))
    },
    { id: 'whoever-paid-gets-bought', role: 'performance', when: (run) => !hasFaults(run) },
  ),

  eventually(
    'Every charge has an order, and every confirmed payment is stored as paid',
    (run) => {
      const orders = getOrders(run)
      const charges = listCharges(run)
      const orphan = charges.find(({ payload }) => !orders.has(payload.id))
      if (orphan)
        return {
          event: orphan.event,
          because: `The bank charged ${orphan.payload.id}, which has no row. Expected an order.`,
          subject: orphan.payload.id,
        }
      const charged = new Set(
        charges.filter(({ outcome }) => outcome === 'ok').map(({ payload }) => payload.id),
      )
      const lost = listPayments(run).find(
        ({ outcome, payload }) =>
          outcome === 'ok' &&
          (!charged.has(payload.id) || orders.get(payload.id)?.status === 'pending'),
      )
      return (
        lost && {
          event: lost.endEvent,
          because: `The shop confirmed ${lost.payload.id} without completing it. Expected a charge and a paid order.`,
          subject: lost.payload.id,
        }
      )
    },
    { id: 'payments-are-stored', role: 'invariant' },
  ),

  always(
    'The bank charges only the orders of customers, and each at most once',
    (run) => {
      const orders = new Set(listPayments(run).map(({ payload }) => payload.id))
      const chargeIds = new Map<string, string>()
      for (const { event, payload, result } of listCharges(run)) {
        if (!orders.has(payload.id)) {
          return {
            event,
            because: `The bank charged $${payload.amount} that no customer ordered. Expected tests to use test mode.`,
          }
        }
        if (!result) continue
        if ((chargeIds.get(payload.id) ?? result.chargeId) !== result.chargeId) {
          return {
            event,
            because: `The bank charged ${payload.id} twice. Expected one charge.`,
            subject: payload.id,
          }
        }
        chargeIds.set(payload.id, result.chargeId)
      }
      return undefined
    },
    { id: 'nobody-pays-twice', role: 'invariant' },
  ),

  always(
    'A confirmed payment has the correct price',
    (run) =>
      listPayments(run)
        .filter((call) => call.outcome === 'ok' && call.result?.amount !== getPrice(call))
        .map((call) => ({
          event: call.endEvent,
          because: `The shop confirmed $${call.result?.amount} for ${call.payload.id}. Expected $${getPrice(call)}.`,
          subject: call.payload.id,
        })),
    { id: 'correct-price', role: 'invariant', cannotJudge: ['repeats'] },
  ),

  always(
    'The router sends all new requests to one version',
    (run) => {
      const fromEvent = findCutover(run)?.event ?? Infinity
      const toEvent = findRollback(run)?.event ?? Infinity
      const stray = listForwarded(run).find(
        (call) => isGreen(run, call) !== (call.event > fromEvent && call.event < toEvent),
      )
      return (
        stray && {
          event: stray.event,
          because: `The router sent a request to ${stray.to}. Expected an instance of the live environment.`,
        }
      )
    },
    { id: 'all-customers-meet-same', role: 'invariant' },
  ),

  always('Both versions can use every stored order', listUnreadable, {
    id: 'compatible-data',
    role: 'invariant',
  }),

  always('A receipt matches the payment', findWrongReceipt, {
    id: 'correct-receipts',
    role: 'invariant',
    cannotJudge: ['repeats'],
    scenarios: ['crash'],
  }),

  eventually(
    'A crash or a failed request during the observation causes a complete rollback',
    (run) => findWrongOutcome(run, 'v1'),
    {
      id: 'complete-rollback',
      role: 'invariant',
      precondition: 'green fails after the cutover',
      when: (run) => findFirstFailureMs(run) !== undefined,
    },
  ),

  always(
    'Traffic returns to blue within 300 ms of the first failure',
    (run) => {
      const rollback = findRollback(run)
      const delayMs = (rollback?.atMs ?? Infinity) - findFirstFailureMs(run)!
      if (delayMs <= 300) return undefined
      if (!rollback)
        return {
          because:
            'Traffic never returned to blue after a failure. Expected a rollback within 300 ms.',
          subject: 'blue',
        }
      return {
        event: rollback.event,
        because: `Traffic returned to blue ${Math.round(delayMs)} ms after the first failure. Expected at most 300 ms.`,
        subject: 'blue',
      }
    },
    {
      id: 'way-back-switch',
      role: 'performance',
      // A router or a database that is down cannot change the route.
      precondition: 'green fails after the cutover',
      when: (run) =>
        findFirstFailureMs(run) !== undefined &&
        run.events('pause').length === 0 &&
        run.events('crash').every(({ instance }) => instance.startsWith('shop#')),
    },
  ),

  eventually(
    'A release that fails payments is not live at the end',
    (run) => {
      const wrong = findWrongOutcome(run, 'v1')
      const failed = listFailed(run)
      return (
        wrong && {
          event: getEvent(failed[0]!),
          because: `Version 2 failed ${failed.length} requests, but the deployer did not remove it after observing it for ${run.knobs.watchMs} ms. ${wrong.because}`,
        }
      )
    },
    {
      id: 'failing-release-is-removed',
      role: 'invariant',
      // A shorter period can end before the first payment with a voucher.
      precondition: 'a request reaches the defective release',
      when: (run) =>
        /error|hang/.test(run.knobs.defect) &&
        run.knobs.watchMs >= 500 &&
        listFailed(run).length > 0,
    },
  ),

  always(
    'A rollback does not send the traffic to an environment that is down',
    (run) => {
      const rollback = findRollback(run)!
      const route = run.calls('router', 'setRoute').find(({ payload }) => payload.color === 'blue')
      // The deployer cannot know about a crash that follows its last health check.
      const wasDown = (name: string) => {
        const crash = run
          .events('crash')
          .findLast(({ instance, atMs }) => instance === name && atMs < route!.sentMs - 120)
        const isBack = ({ instance, event }: EventView) =>
          instance === name && event > crash!.event && event < rollback.event
        return crash !== undefined && !run.events('restart').some(isBack)
      }
      if (!route?.payload.targets.every(wasDown)) return undefined
      return {
        event: rollback.event,
        because:
          'Traffic returned to blue, whose instances had all crashed. Expected a running instance.',
        subject: 'blue',
      }
    },
    {
      id: 'rollback-target-runs',
      role: 'invariant',
      when: (run) => findRollback(run) !== undefined,
    },
  ),

  eventually('Only the live environment remains at the end', (run) => findWrongOutcome(run), {
    id: 'end-set-shops-left',
    role: 'invariant',
  }),

  eventually('A good release is promoted', (run) => findWrongOutcome(run, 'v2'), {
    id: 'release-completes',
    role: 'demonstration',
    when: isGoodRelease,
  }),

  sometimes(
    'Payments are in flight at the cutover',
    (run) => {
      const { event, atMs } = findCutover(run)!
      const { length } = listPayments(run).filter(
        ({ sentMs, endMs }) => sentMs < atMs && (endMs ?? Infinity) > atMs,
      )
      return length > 0 ? { event, because: `${length} payments are in flight.` } : undefined
    },
    {
      id: 'payments-under-way-switch',
      when: (run) => findCutover(run) !== undefined && run.knobs.rate >= 5,
      never: 'No payment was in flight at the cutover',
    },
  ),

  compare('Stopping blue at the cutover fails payments, and draining it does not', {
    id: 'draining-prevents-errors',
    runs: {
      naive: { variant: 'naive', knobs: { watchMs: 0 } },
      pattern: { knobs: { watchMs: 0 } },
    },
    measure: (run) => listFailed(run).length,
    unit: 'failed requests',
    holds: ({ naive, pattern }) => naive >= 8 && naive <= 12 && pattern === 0,
  }),

  compare('A rollback is faster if blue is still running', {
    id: 'standby-shortens-rollback',
    runs: { naive: { variant: 'naive', scenario: 'vouchers' }, pattern: { scenario: 'vouchers' } },
    measure: (run) => (findRollback(run)?.atMs ?? run.endMs) - (findFirstFailureMs(run) ?? 0),
    unit: 'ms',
    holds: ({ naive, pattern }) => naive >= 500 && pattern <= 150,
  }),

  compare('A release that hangs is rolled back only if the observation outlasts the timeout', {
    id: 'observation-outlasts-timeout',
    runs: {
      short: { scenario: 'vouchers', knobs: { defect: 'voucher-hang', watchMs: 2_000 } },
      default: { scenario: 'vouchers', knobs: { defect: 'voucher-hang' } },
    },
    measure: (run) => (findWrongOutcome(run, 'v1') ? 0 : 1),
    unit: 'rollbacks',
    holds: (rollbacks) => rollbacks.short === 0 && rollbacks.default === 1,
  }),

  compare('A release needs twice the instances', {
    id: 'double-capacity',
    runs: { good: {}, failed: { scenario: 'crash' } },
    measure: (run) => Math.max(...listFleets(run).map(({ versions }) => versions.length)) / 3,
    unit: 'times the usual instances',
    holds: ({ good, failed }) => good === 2 && failed === 2,
  }),

  compare('A new status fails requests after a rollback, and a new column does not', {
    id: 'rollback-keeps-data',
    runs: { status: { variant: 'new-status', scenario: 'crash' }, column: { scenario: 'crash' } },
    measure: (run) => listUnreadable(run).length,
    unit: 'failed requests',
    seeds: 2,
    holds: ({ status, column }) => status > 0 && column === 0,
  }),
]
