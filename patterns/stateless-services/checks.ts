import {
  always,
  type CallView,
  compare,
  type RequestRules,
  type Run,
  type SentRequest,
  sometimes,
  type Witness,
} from 'orrery'

const tamperings = ['edited tier', 'removed signature', 'malformed', 'expired', 'signed out']
const hasShopperAndProduct = ({ body }: SentRequest): boolean =>
  typeof body.shopper === 'string' &&
  Number.isInteger(body.productId) &&
  body.productId >= 0 &&
  body.productId < 1e9

export const requestRules: RequestRules = {
  add: { isValid: hasShopperAndProduct },
  signOut: { isValid: ({ body }) => typeof body.shopper === 'string' },
  tamper: {
    isValid: (request) =>
      hasShopperAndProduct(request) && tamperings.includes(request.body.tampering),
  },
}

const listItems = ({ result }: CallView): number[] =>
  Array.isArray(result?.items) ? result.items : []

const countItems = (count: number) => `${count} ${count === 1 ? 'item' : 'items'}`

const names = ['Ana', 'Ben', 'Cleo', 'Dev', 'Eva', 'Finn', 'Gus', 'Hana', 'Ivo']

/** Replaces a generated ID with the name that the figure shows. */
export function getShopperName(run: Run, id: string): string {
  if (names.includes(id)) return id
  const ids = [...new Set(run.requests('add').map(({ payload }) => payload.shopper))]
  return names[ids.indexOf(id)] ?? id
}

function explainLostCart(run: Run, { request }: CallView): string {
  const calls = run.calls('shop').filter((call) => call.request === request)
  const rejection = calls.find(({ http }) => http?.status === 401)
  if (rejection) return `${rejection.to} rejected the session, so the browser started a new one.`
  return `${calls.at(-1)?.to ?? 'The shop'} responded with a cart that lacks a confirmed addition.`
}

/**
 * Returns the successful additions that belong to each session. A session ends when the shopper
 * signs out, and when the simulated browser crashes, because it then loses its cookies.
 */
function groupBySession(run: Run): CallView[][] {
  const crashes = run.events('crash').filter(({ instance }) => instance === 'browser')
  const signOuts = run.requests('signOut')
  const sessions = new Map<string, CallView[]>()
  for (const request of run.requests('add')) {
    const { outcome, endEvent, payload } = request
    const signOut = signOuts.find((other) => other.payload.shopper === payload.shopper)
    if (outcome !== 'ok' || request.result?.isFull || (signOut && signOut.event < endEvent))
      continue
    const key = `${payload.shopper} ${crashes.filter(({ event }) => event < endEvent).length}`
    sessions.set(key, [...(sessions.get(key) ?? []), request])
  }
  return [...sessions.values()]
}

/** Finds the first response in each session that lacks a confirmed item. */
export function findLostCarts(run: Run): Witness[] {
  const witnesses = groupBySession(run).flatMap((requests) => {
    for (const request of requests) {
      const expected = requests
        .filter((other) => other === request || other.endEvent < request.event)
        .map(({ payload }) => payload.productId)
      const found = expected.filter((productId) => listItems(request).includes(productId))
      if (found.length === expected.length) continue
      const because = `The cart of ${getShopperName(run, request.payload.shopper)} has ${countItems(found.length)} that the shopper added; expected ${expected.length}. ${explainLostCart(run, request)}`
      return [
        {
          event: request.endEvent,
          because,
          subject: request.payload.shopper,
        },
      ]
    }
    return []
  })
  return witnesses.sort((a, b) => a.event - b.event)
}

/** Finds carts with a repeated item, an item that the shopper did not add, or another tier. */
function findWrongCarts(run: Run): Witness[] {
  const additions = run.requests('add')
  return groupBySession(run)
    .flat()
    .flatMap((request) => {
      const { endEvent: event, payload, result } = request
      const items = listItems(request)
      const added = additions
        .filter((other) => other.payload.shopper === payload.shopper && other.event < event)
        .map((other) => other.payload.productId)
      const cart = `The cart of ${getShopperName(run, payload.shopper)}`
      if (new Set(items).size < items.length || items.some((item) => !added.includes(item))) {
        const because = `${cart} contains [${items}]; expected only [${added}], each at most once.`
        return [{ event, because }]
      }
      if (result?.tier === 'regular') return []
      return [{ event, because: `${cart} has the tier ${result?.tier}; expected regular.` }]
    })
}

/** Returns the requests with a misused cookie that received a response. */
const listAttacks = (run: Run) =>
  run.requests('tamper').filter(({ outcome, result }) => outcome === 'ok' && result)

const isReplay = ({ payload }: CallView) => payload.tampering === 'signed out'

function findAccepted(attacks: CallView[]): Witness[] {
  return attacks
    .filter(({ result }) => result.status !== 401)
    .map(({ endEvent, payload, result }) => ({
      event: endEvent,
      because: `A request with an invalid cookie (${payload.tampering}) got status ${result.status}; expected 401.`,
    }))
}

export const findAcceptedTampering = (run: Run) =>
  findAccepted(listAttacks(run).filter((attack) => !isReplay(attack)))

/** Finds accepted cookies whose sign-out had been confirmed before the request was sent. */
export function findAcceptedReplays(run: Run): Witness[] {
  const signOuts = run.requests('signOut').filter(({ outcome }) => outcome === 'ok')
  const isRevoked = (attack: CallView) =>
    signOuts.some(
      ({ payload, endEvent }) =>
        payload.shopper === attack.payload.shopper && endEvent < attack.event,
    )
  const findInstance = (action: CallView | undefined) =>
    run.calls('shop').findLast(({ request }) => request === action?.request)?.to
  const replays = listAttacks(run).filter((attack) => isReplay(attack) && isRevoked(attack))
  return replays.flatMap((attack) => {
    const signOut = signOuts.find(({ payload }) => payload.shopper === attack.payload.shopper)
    const cause = `${findInstance(signOut)} had confirmed the sign-out, but the session was still valid for ${findInstance(attack)}.`
    return findAccepted([attack]).map((witness) => ({
      ...witness,
      because: `${witness.because} ${cause}`,
      subject: [findInstance(attack), findInstance(signOut)],
    }))
  })
}

function findFailedRequests(run: Run): Witness[] {
  const failed = run.requests().filter(({ outcome }) => outcome !== 'ok')
  return failed.map(({ event, endEvent, error, outcome }) => ({
    event: Math.max(event, endEvent),
    because: `${failed.length} of ${run.requests().length} requests failed (${error ?? outcome}); expected 0.`,
  }))
}

/** Returns each restart of a shop instance, with the requests to the shop until the next crash. */
function listRestarts(run: Run) {
  const crashes = run.events('crash').filter(({ instance }) => instance.startsWith('shop'))
  return run
    .events('ready')
    .filter((ready) => crashes.some((c) => c.instance === ready.instance && c.event < ready.event))
    .map(({ event, instance }) => {
      const until = crashes.find((crash) => crash.event > event)?.event ?? Infinity
      const calls = run.calls('shop').filter((call) => call.event > event && call.event < until)
      return { instance, calls }
    })
    .filter(({ calls }) => calls.length >= 12)
}

function findIdleInstances(run: Run): Witness[] {
  return listRestarts(run).flatMap(({ instance, calls }) => {
    const received = calls.filter(({ to }) => to === instance).length
    if (received >= calls.length / 5) return []
    const because = `${instance} received ${received} of ${calls.length} requests after its restart; expected at least 20%.`
    return [{ event: calls.at(-1)!.event, because, subject: instance }]
  })
}

function measureBusiestShare(run: Run): number {
  const calls = listRestarts(run)[0]?.calls ?? []
  const counts = calls.map((call) => calls.filter(({ to }) => to === call.to).length)
  return (100 * Math.max(0, ...counts)) / Math.max(1, calls.length)
}

export default [
  always('a cart contains every item that the shop has confirmed', findLostCarts, {
    id: 'no-cart-loses-confirmed',
    role: 'invariant',
  }),
  always('the shop rejects edited, malformed, and expired cookies', findAcceptedTampering, {
    id: 'shopper-writes-into-cookie',
    role: 'invariant',
    scenarios: ['cheats'],
  }),
  always('the shop rejects a cookie after its session has been signed out', findAcceptedReplays, {
    id: 'sign-out-revokes',
    role: 'invariant',
    scenarios: ['sign-out'],
  }),
  always('a cart contains only the items and the tier of its shopper', findWrongCarts, {
    id: 'correct-cart',
    role: 'invariant',
  }),
  always('no request fails after its retries', findFailedRequests, {
    id: 'no-failed-requests',
    role: 'performance',
    // The browser's retries cover an outage of about 700 ms.
    when: (run) => run.scenario !== 'store-dies' || run.knobs.storeDownMs <= 600,
  }),
  always('a restarted instance receives at least 20% of the requests', findIdleInstances, {
    id: 'server-back-share-work',
    role: 'performance',
    when: (run) => listRestarts(run).length > 0,
  }),
  sometimes(
    'the shop responds to an invalid cookie with 401',
    (run) =>
      listAttacks(run)
        .filter(({ result }) => result.status === 401)
        .map(({ endEvent, payload }) => ({
          event: endEvent,
          because: `A request with an invalid cookie (${payload.tampering}) got status 401.`,
        })),
    {
      id: 'invalid-cookie-rejected',
      role: 'demonstration',
      scenarios: ['cheats'],
      never: 'The shop never responded to an invalid cookie with 401',
    },
  ),

  compare('an instance restart loses carts only if the sessions are in its memory', {
    id: 'carts-lost-by-design',
    runs: {
      sticky: { scenario: 'update', variant: 'naive' },
      store: { scenario: 'update', variant: 'pattern' },
      token: { scenario: 'update', variant: 'signed' },
    },
    measure: (run) => findLostCarts(run).length,
    unit: 'carts',
    holds: ({ sticky, store, token }) => sticky > 0 && store === 0 && token === 0,
  }),
  compare('sticky sessions leave the load uneven after a restart', {
    id: 'sticky-load-skew',
    runs: {
      sticky: { scenario: 'update', variant: 'naive' },
      store: { scenario: 'update', variant: 'pattern' },
    },
    measure: measureBusiestShare,
    unit: '% of requests at the busiest instance',
    holds: ({ sticky, store }) => sticky >= 50 && store <= 40,
  }),
  compare('a signed cookie rejects the tampering that an unsigned cookie accepts', {
    id: 'signature-rejects-tampering',
    runs: {
      unsigned: { scenario: 'cheats', variant: 'unsigned' },
      signed: { scenario: 'cheats', variant: 'signed' },
    },
    measure: (run) => findAcceptedTampering(run).length,
    unit: 'invalid cookies accepted',
    holds: ({ unsigned, signed }) => unsigned > 0 && signed === 0,
  }),
  compare('a signed cookie stays valid after sign-out, but a stored session does not', {
    id: 'token-not-revocable',
    runs: {
      token: { scenario: 'sign-out', variant: 'signed' },
      store: { scenario: 'sign-out', variant: 'pattern' },
    },
    measure: (run) => findAcceptedReplays(run).length,
    unit: 'copied cookies accepted',
    holds: ({ token, store }) => token > 0 && store === 0,
  }),
  compare('concurrent requests lose items in a cookie, but not in the store', {
    id: 'concurrent-additions',
    runs: {
      token: { scenario: 'quiet', variant: 'signed', knobs: { atOnce: 2 } },
      store: { scenario: 'quiet', variant: 'pattern', knobs: { atOnce: 2 } },
    },
    measure: (run) => findLostCarts(run).length,
    unit: 'carts',
    holds: ({ token, store }) => token > 0 && store === 0,
  }),
]
