import {
  always,
  type CallView,
  compare,
  eventually,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const explicitSubjects = true

/** One operation, with all the requests that clients sent for it. */
export interface TopUp {
  /** The form ID or the partner's key. */
  id: string
  account: string
  requests: CallView[]
  /** Whether the top-up repeats an earlier one whose retention period had ended. */
  isAfterExpiry: boolean
}

const accounts = ['ada', 'bob', 'cyd']

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)
const isConfirmed = ({ outcome }: CallView): boolean => outcome === 'ok'
const isWellFormed = ({ payload: { form, key, account, amount } }: CallView): boolean =>
  Boolean(form ?? key) &&
  accounts.includes(account) &&
  Number.isInteger(amount) &&
  amount >= 1 &&
  amount <= 1_000_000
const describeRequest = ({ payload: { key, account, amount } }: CallView): string =>
  `a top-up of ${amount} for ${account}${key === '' ? ' with an empty key' : ''}`
const describeResponse = ({ result }: CallView): string => JSON.stringify(result) ?? 'empty'

export const hasFaults = (run: Run): boolean =>
  ['crash', 'partition', 'pause', 'delay', 'duplicate'].some((kind) => run.events(kind).length > 0)

const hasDatabaseCrash = (run: Run): boolean =>
  run.events('crash').some(({ instance }) => instance === 'database/account')

export const describeTopUp = ({ id, account }: TopUp): string => `${id} for ${account}`
export const findConfirmation = ({ requests }: TopUp): CallView | undefined =>
  requests.find(isConfirmed)

/** Returns the confirmed amount, or else the most that the top-up can have added. */
export const getAmount = (topUp: TopUp): number =>
  findConfirmation(topUp)?.payload.amount ??
  Math.max(...topUp.requests.map(({ payload }) => payload.amount))

export const getBalance = (run: Run, account: string): number =>
  Number(run.table('account', 'accounts').find(({ id }) => id === account)?.balance ?? 0)

/**
 * Groups the clients' requests by account and ID. After the retention period, the service may
 * either replay the response or treat the request as a new top-up.
 */
export function listTopUps(run: Run): TopUp[] {
  const topUps: TopUp[] = []
  for (const request of run.requests()) {
    if (!isWellFormed(request) || request.outcome === 'refused') continue
    const { form, key, account } = request.payload
    const id = form ?? key
    const earlier = topUps.filter((other) => other.id === id && other.account === account)
    const isReplayed = (topUp: TopUp): boolean =>
      isConfirmed(request) && request.result?.balance === findConfirmation(topUp)?.result?.balance
    const isRetained = ({ requests }: TopUp): boolean =>
      (request.endMs ?? run.endMs) - requests[0]!.sentMs < run.knobs.retentionMs
    const retained = earlier.findLast(isRetained)
    // A request that failed after the retention period does not show that the key was deleted.
    // A request can also overtake an unconfirmed one and still receive the expired response.
    const confirmation = retained && findConfirmation(retained)
    const isKeyStored = confirmation !== undefined && confirmation.endEvent < request.event
    const topUp = isKeyStored ? retained : (earlier.findLast(isReplayed) ?? retained)
    if (topUp) topUp.requests.push(request)
    else topUps.push({ id, account, requests: [request], isAfterExpiry: earlier.length > 0 })
  }
  return topUps
}

const listTopUpsOf = (run: Run, account: string): TopUp[] =>
  listTopUps(run).filter((topUp) => topUp.account === account)

const listConfirmations = (topUps: readonly TopUp[]): CallView[] =>
  topUps.flatMap((topUp) => findConfirmation(topUp) ?? []).sort((a, b) => a.endEvent - b.endEvent)

/** Returns the event at which the account service's last response to a request arrived. */
function findResponseEvent(run: Run, request: CallView): number {
  const attempt = run.calls('account').findLast((call) => call.request === request.request)
  return Math.max((attempt ?? request).endEvent, request.event)
}

/**
 * Returns the total of the top-ups that the account service processed after both their request and
 * their retention period had ended, as it can after a long pause. It may credit these again.
 */
function sumLateAttempts(run: Run, topUps: readonly TopUp[]): number {
  const replies = run.events('reply').filter(({ instance }) => instance === 'account')
  const hasLateAttempt = ({ requests }: TopUp): boolean => {
    const expiresAtMs = requests[0]!.sentMs + run.knobs.retentionMs
    return requests.some(({ request, endMs = run.endMs }) =>
      replies.some(
        (reply) => reply.request === request && reply.atMs > Math.max(endMs, expiresAtMs),
      ),
    )
  }
  return sum(topUps.filter(hasLateAttempt).map(getAmount))
}

const sortByEvent = (witnesses: Witness[]): Witness[] =>
  witnesses.sort((a, b) => (a.event ?? 0) - (b.event ?? 0))

/** Says how often a request's top-up reached the account service, and with how many keys. */
function describeRepeats(run: Run, topUps: readonly TopUp[], request: CallView): string {
  const topUp = topUps.find(({ requests }) => requests.includes(request))!
  const ids = topUp.requests.map((other) => other.request)
  const keys = run
    .calls('account', 'topUp')
    .filter((call) => ids.includes(call.request) && call.startedMs !== undefined)
    .map(({ payload }) => payload?.key)
  if (keys.length < 2) return ''
  const count = new Set(keys).size
  const keyText = count === 1 ? 'the same key' : `${count} different keys`
  return `. The account service received ${topUp.id} ${keys.length} times, with ${keyText}`
}

/** Finds balances that exceed the submitted top-ups, at the first response that shows it. */
export function findDuplicateCredits(run: Run): Witness[] {
  const witnesses = accounts.flatMap((account) => {
    const topUps = listTopUpsOf(run, account)
    const sumSubmitted = (untilEvent: number) =>
      sum(topUps.filter(({ requests }) => requests[0]!.event < untilEvent).map(getAmount))
    const describe = (balance: number, submitted: number) =>
      `a top-up was credited twice: the balance of ${account} is ${balance}; expected at most ${submitted}`
    const [balance, submitted] = [getBalance(run, account), sumSubmitted(Infinity)]
    if (balance <= submitted + sumLateAttempts(run, topUps)) return []
    const requests = topUps
      .flatMap((topUp) => topUp.requests)
      .sort((a, b) => a.endEvent - b.endEvent)
    const first = requests.find(({ result, endEvent }) => result?.balance > sumSubmitted(endEvent))
    if (first) {
      const because =
        describe(first.result.balance, sumSubmitted(first.endEvent)) +
        describeRepeats(run, topUps, first)
      return {
        event: findResponseEvent(run, first),
        because,
        requirement: 'credited-once',
        subject: [topUps.find((it) => it.requests.includes(first))?.id, account],
      }
    }
    const last = requests.at(-1)
    return {
      event: last && findResponseEvent(run, last),
      because: describe(balance, submitted),
      requirement: 'credited-once',
      subject: account,
    }
  })
  return sortByEvent(witnesses)
}

/** Finds balances that are below the confirmed top-ups, at the first response that shows it. */
export function findMissingCredits(run: Run): Witness[] {
  const witnesses = accounts.flatMap((account) => {
    const confirmations = listConfirmations(listTopUpsOf(run, account))
    const describe = (balance: number, confirmed: number) =>
      `a confirmed top-up is missing: the balance of ${account} is ${balance}; expected at least ${confirmed}`
    const balance = getBalance(run, account)
    if (balance >= sum(confirmations.map(({ payload }) => payload.amount))) return []
    let [confirmed, highest] = [0, 0]
    for (const request of confirmations) {
      confirmed += request.payload.amount
      highest = Math.min(balance, Math.max(highest, request.result?.balance || 0))
      if (highest < confirmed)
        return {
          event: findResponseEvent(run, request),
          because: describe(highest, confirmed),
          subject: account,
        }
    }
    return []
  })
  return sortByEvent(witnesses)
}

/** Finds confirmations of a request that differs from the top-up that its key belongs to. */
export function findAcceptedConflicts(run: Run): Witness[] {
  return listTopUps(run).flatMap((topUp) =>
    topUp.requests
      .filter((request) => isConfirmed(request) && request.payload.amount !== getAmount(topUp))
      .map(({ endEvent, payload }) => ({
        event: endEvent,
        because: `${describeTopUp(topUp)} was confirmed for both ${getAmount(topUp)} and ${payload.amount}; expected an error for one amount`,
        requirement: ['invalid-form-fails', 'reused-key-rejected'],
        subject: [topUp.id, topUp.account],
      })),
  )
}

export function findAcceptedInvalidRequests(run: Run): Witness[] {
  return run
    .requests()
    .filter((request) => isConfirmed(request) && !isWellFormed(request))
    .map((request) => ({
      event: request.endEvent,
      because: `${describeRequest(request)} was confirmed; expected an error`,
      requirement: 'invalid-form-fails',
    }))
}

/** Finds invalid or conflicting requests that end with an error that the app would retry. */
function findRetryableRejections(run: Run): Witness[] {
  const invalid = run.requests().filter((request) => !isWellFormed(request))
  const conflicting = listTopUps(run)
    .filter(findConfirmation)
    .flatMap((topUp) => topUp.requests.filter(({ payload }) => payload.amount !== getAmount(topUp)))
  const errors = run.events('fail').filter(({ instance }) => instance === 'account')
  const witnesses = [...invalid, ...conflicting].flatMap((call) => {
    const error = errors.findLast((event) => event.request === call.request)
    if (!error || error.payload.name === 'RejectedError') return []
    const because = `${describeRequest(call)} failed with ${error.payload.name}; expected RejectedError, which the app does not retry`
    return { event: error.event, because }
  })
  return sortByEvent(witnesses)
}

export function findChangedResponses(run: Run): Witness[] {
  return listTopUps(run).flatMap((topUp) => {
    const [original, ...duplicates] = topUp.requests.filter(isConfirmed)
    return duplicates
      .filter(({ result }) => result?.balance !== original!.result?.balance)
      .map((duplicate) => ({
        event: duplicate.endEvent,
        because: `a duplicate of ${describeTopUp(topUp)} received ${describeResponse(duplicate)}; expected the original response ${describeResponse(original!)}`,
        subject: [topUp.id, topUp.account],
      }))
  })
}

/** Each reported balance must be the previous one plus the amount and any unconfirmed top-ups. */
function findIncorrectBalances(run: Run): Witness[] {
  return accounts.flatMap((account) => {
    const topUps = listTopUpsOf(run, account)
    let unconfirmed = sum(topUps.filter((topUp) => !findConfirmation(topUp)).map(getAmount))
    unconfirmed += sumLateAttempts(run, topUps)
    let previous = 0
    const byBalance = (a: CallView, b: CallView) => a.result?.balance - b.result?.balance
    for (const request of listConfirmations(topUps).sort(byBalance)) {
      const balance = request.result?.balance
      const lowest = previous + request.payload.amount
      const highest = Math.min(lowest + unconfirmed, getBalance(run, account))
      if (typeof balance !== 'number' || !(balance >= lowest && balance <= highest)) {
        const expected = highest > lowest ? `${lowest} to ${highest}` : lowest
        const because = `a top-up of ${request.payload.amount} for ${account} received ${describeResponse(request)}; expected a balance of ${expected}`
        return { event: request.endEvent, because }
      }
      unconfirmed -= balance - lowest
      previous = balance
    }
    return []
  })
}

/**
 * Lists the requests that should have succeeded. The loads do not retry, so a request is excused
 * if the service that it called crashed, or if it called `account` during a database outage.
 */
function listFailedRequests(run: Run): CallView[] {
  const isDatabaseDown = ({ sentMs, endMs = run.endMs }: CallView) =>
    run.events('crash').some(({ instance, atMs }) => {
      const restart = run
        .events('restart')
        .find((other) => other.instance === instance && other.atMs >= atMs)
      return instance === 'database/account' && atMs <= endMs && sentMs <= (restart?.atMs ?? endMs)
    })
  return listTopUps(run).flatMap((topUp) => {
    const { amount } = (findConfirmation(topUp) ?? topUp.requests[0]!).payload
    return topUp.requests.filter((request) => {
      const { outcome, payload, service } = request
      if (outcome === 'ok' || outcome === 'lost' || payload.amount !== amount) return false
      return !(service === 'account' && isDatabaseDown(request))
    })
  })
}

export function findFailedRequests(run: Run): Witness[] {
  const failed = listFailedRequests(run)
  return failed.map(({ event, endEvent, payload, error }) => ({
    event: Math.max(event, endEvent),
    because: `a valid top-up for ${payload.account} failed (${error ?? 'no response'}), and the number of failures is ${failed.length}; expected 0`,
    subject: payload.account,
  }))
}

/** Returns the total of all balances minus the total of all top-ups. */
const measureExcessCredit = (run: Run): number =>
  sum(accounts.map((account) => getBalance(run, account))) - sum(listTopUps(run).map(getAmount))

export default [
  always('no top-up is credited twice within the retention period', findDuplicateCredits, {
    id: 'nothing-booked-not-paid',
    role: 'invariant',
    // An accepted invalid request also changes a balance, and it has its own check.
    when: (run) => findAcceptedInvalidRequests(run).length === 0,
  }),

  eventually('every confirmed top-up is credited', findMissingCredits, {
    id: 'every-top-up-confirmed',
    role: 'invariant',
  }),

  always(
    'invalid requests and keys that are reused with another amount are rejected',
    (run) => [...findAcceptedConflicts(run), ...findAcceptedInvalidRequests(run)],
    { id: 'invalid-requests-are-rejected', role: 'invariant' },
  ),

  always('a confirmed duplicate receives the original response', findChangedResponses, {
    id: 'whoever-asks-again-answered',
    role: 'invariant',
  }),

  always('every response reports the balance after its top-up', findIncorrectBalances, {
    id: 'responses-report-true-balance',
    role: 'invariant',
    // If a total is wrong, the first two checks already report the cause.
    when: (run) => findDuplicateCredits(run).length + findMissingCredits(run).length === 0,
  }),

  always('valid requests succeed unless the called service is down', findFailedRequests, {
    id: 'valid-requests-succeed',
    role: 'performance',
    // With lower settings, the app gives up before a scenario's faults have ended.
    when: ({ knobs, scenario }) =>
      knobs.attempts >= 5 &&
      knobs.timeoutMs >= 30 &&
      (scenario === 'late-retry' || knobs.retentionMs >= 2 * (4 * knobs.timeoutMs + 1_500)),
  }),

  always('the account service reports rejections as permanent errors', findRetryableRejections, {
    id: 'rejections-are-permanent',
    role: 'invariant',
    // During an outage, a database error can occur before the service can reject the request.
    when: (run) => !hasDatabaseCrash(run),
  }),

  sometimes(
    'the app retries a request',
    (run) => {
      const attempts = run.calls('account').filter(({ from }) => from === 'app')
      const retry = attempts.find(({ event, request, method }) =>
        attempts.some(
          (other) => other.request === request && other.method === method && other.event < event,
        ),
      )
      return retry && { event: retry.event, because: `the app sent ${retry.method} again` }
    },
    {
      id: 'app-asks-again',
      role: 'demonstration',
      scenarios: ['three-top-ups', 'lost-answer', 'crash-between', 'silence'],
    },
  ),

  sometimes(
    'a retry is credited again after its key has expired',
    (run) =>
      listTopUps(run).flatMap((topUp) => {
        const confirmation = findConfirmation(topUp)
        if (!topUp.isAfterExpiry || !confirmation) return []
        const because = `${describeTopUp(topUp)} was treated as a new top-up`
        return { event: confirmation.endEvent, because }
      }),
    { id: 'expired-key-is-new', role: 'demonstration', scenarios: ['late-retry'] },
  ),

  compare('lost responses cause duplicate credits without keys, but not with them', {
    id: 'keys-prevent-duplicates',
    runs: {
      naive: { variant: 'naive', scenario: 'lost-answer' },
      pattern: { scenario: 'lost-answer' },
    },
    measure: measureExcessCredit,
    unit: 'excess credits',
    holds: ({ naive, pattern }) => naive > 0 && pattern === 0,
  }),

  compare('a crash causes a duplicate credit unless the key commits with the credit', {
    id: 'key-commits-with-credit',
    runs: {
      naive: { variant: 'naive', scenario: 'crash-between' },
      separate: { variant: 'key-apart', scenario: 'crash-between' },
      pattern: { scenario: 'crash-between' },
    },
    measure: measureExcessCredit,
    unit: 'excess credits',
    holds: ({ naive, separate, pattern }) => naive > 0 && separate > 0 && pattern === 0,
  }),

  compare('concurrent duplicates pass a separate lookup, but only one can claim the key', {
    id: 'claim-prevents-race',
    runs: {
      separate: { variant: 'key-apart', scenario: 'concurrent-duplicates' },
      pattern: { scenario: 'concurrent-duplicates' },
    },
    measure: measureExcessCredit,
    unit: 'excess credits',
    holds: ({ separate, pattern }) => separate > 0 && pattern === 0,
  }),

  compare('setting the balance loses concurrent top-ups, but adding with a key does not', {
    id: 'absolute-write-loses-updates',
    runs: {
      absolute: { variant: 'fixed-number', scenario: 'two-at-once' },
      pattern: { scenario: 'two-at-once' },
    },
    measure: (run) => 0 - measureExcessCredit(run),
    unit: 'lost credits',
    holds: ({ absolute, pattern }) => absolute > 0 && pattern === 0,
  }),
]
