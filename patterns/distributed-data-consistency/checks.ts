import {
  always,
  type CallView,
  compare,
  eventually,
  type RequestRule,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const isMobile = (value: unknown): boolean => typeof value === 'string' && /^.{1,32}$/.test(value)
const isBetween = (value: number, min: number, max: number): boolean =>
  Number.isInteger(value) && value >= min && value <= max
const customerRule: RequestRule = { isValid: ({ path }) => /^\/customers\/[1-8]\//.test(path) }

export const requestRules: RequestRules = {
  'PUT /customers/:id/mobile': {
    isValid: ({ path, body }) => /^\/customers\/\d{1,9}\//.test(path) && isMobile(body.mobile),
  },
  'POST /customers/:id/codes': customerRule,
  'POST /customers/:id/reminders': customerRule,
  'GET /customers/:id/summary': customerRule,
  'POST /payments': {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      isBetween(body.customer, 1, 8) &&
      isBetween(body.amount, 1, 2 ** 31 - 1),
    identify: ({ body }) => body.id,
  },
}

interface Customer {
  id: number
  mobile: string
  version: number
}

export const subscribers = ['accounts', 'loans', 'cards']
const changeScenarios = ['cards-away', 'correction']
const getService = (instance: string): string => instance.replace(/^database\/|#.*/g, '')

const operationNames: Record<string, string> = {
  'PUT /customers/:id/mobile': 'changeMobile',
  'POST /customers/:id/codes': 'sendCode',
  'POST /customers/:id/reminders': 'sendReminder',
  'POST /payments': 'payBill',
  'POST /credits': 'creditCard',
  'POST /contacts': 'customerChanged',
  'GET /customers/:id/summary': 'summary',
}

/** Names a call, and merges the ID in its path with its body. A 4xx status counts as a failure. */
function toOperation(call: CallView) {
  const { event, endEvent, lastEvent, request, sentMs, startedMs, waitedMs, service, http } = call
  const outcome = (http?.status ?? 0) >= 400 ? 'failed' : call.outcome
  const id = /[/=](\d+)/.exec(http?.path ?? '')?.[1]
  return {
    event,
    endEvent,
    lastEvent,
    request,
    sentMs,
    startedMs,
    waitedMs,
    service,
    outcome,
    failed: outcome !== 'ok',
    method: operationNames[call.method] ?? call.method,
    payload: { ...http?.request.json, ...(id && { id: Number(id) }) },
    result: outcome === 'ok' ? http?.response?.json : undefined,
  }
}

export type Operation = ReturnType<typeof toOperation>

export const listRequests = (run: Run, name: string): Operation[] =>
  run
    .requests()

    .map(toOperation)
    .filter(({ method }) => method === name)

export const listCalls = (run: Run, service: string, name: string): Operation[] =>
  run
    .calls(service)
    .map(toOperation)
    .filter(({ method }) => method === name)

export const listDeliveries = (run: Run) =>
  subscribers.flatMap((queue) => run.deliveries(queue)).sort((a, b) => a.event - b.event)

/** The field of a summary that each service owns. */
export const summaryFields = {
  customers: 'customer',
  accounts: 'accounts',
  loans: 'loans',
  cards: 'cards',
}

export function findWrongSummaries(run: Run): Witness[] {
  return listRequests(run, 'summary')
    .filter(({ failed }) => !failed)
    .flatMap(({ request, result, endEvent }) =>
      Object.entries(summaryFields).flatMap(([service, field]) => {
        const shown = JSON.stringify(result?.[field])
        const isSource = (call: CallView) =>
          call.request === request &&
          call.http?.status === 200 &&
          JSON.stringify(call.http.response?.json) === shown
        if (run.calls(service).some(isSource)) return []
        const because = `The summary has ${shown} as \`${field}\`; expected the response of ${service} to this request.`
        return { event: endEvent, because }
      }),
    )
}

/** Lists the updates that were sent to a service, as events or as calls. */
const listUpdates = (run: Run, service: string) => [
  ...listDeliveries(run).filter(({ to }) => getService(to) === service),
  ...listCalls(run, service, 'customerChanged').map(({ endEvent, event, startedMs, payload }) => ({
    event: Math.max(event, endEvent),
    atMs: startedMs ?? Infinity,
    payload,
  })),
]

export const listAcknowledgedChanges = (run: Run) =>
  listRequests(run, 'changeMobile').filter(({ outcome }) => outcome === 'ok')

export function findStaleCopies(run: Run): Witness[] {
  const customers = run.table<Customer>('customers', 'customers')
  return subscribers.flatMap((service) => {
    const contacts = run.table<Customer>(service, 'contacts')
    return customers.flatMap(({ id, mobile }) => {
      const copy = contacts.find((contact) => contact.id === id)?.mobile
      if (copy === mobile) return []
      return {
        event: listUpdates(run, service).findLast(({ payload }) => payload?.id === id)?.event,
        because: `${service} has ${copy ?? 'no number'} for customer ${id}, but the current number is ${mobile}.`,
        subject: [`customer ${id}`, copy, mobile],
      }
    })
  })
}

/** Finds the responses whose version disagrees with other responses or with the final row. */
function findMisreportedChanges(run: Run): Witness[] {
  const customers = run.table<Customer>('customers', 'customers')
  const acknowledged = listAcknowledgedChanges(run)
  // A failed or duplicated request can store a version that no client receives.
  const duplicated = new Set(run.events('duplicate').map(({ request }) => request))
  const unreported = listRequests(run, 'changeMobile').filter(
    ({ outcome, request }) => outcome !== 'ok' || duplicated.has(request),
  )
  return acknowledged.flatMap(({ payload, result, event, endEvent }) => {
    const version = result?.version
    const row = customers.find(({ id }) => id === payload.id)
    const others = acknowledged.filter(
      (other) => other.payload.id === payload.id && other.event !== event,
    )
    const isOrdered = others.every((other) =>
      other.endEvent < event ? other.result?.version < version : other.result?.version !== version,
    )
    const isCurrent = row?.version === version && row?.mobile === payload.mobile
    const isReplaced =
      others.some((other) => other.result?.version > version) ||
      unreported.some(
        (other) => other.payload.id === row?.id && other.payload.mobile === row?.mobile,
      )
    if (row && version > 0 && isOrdered && (isCurrent || (isReplaced && row.version > version)))
      return []
    return {
      event: endEvent,
      because: `${payload.mobile} was acknowledged as version ${version} of customer ${payload.id}, but it was not stored as that version.`,
      subject: [`customer ${payload.id}`, payload.mobile],
    }
  })
}

/** Finds the texts that went to another number although a change had been acknowledged. */
export function findMisdirectedTexts(run: Run, method: string): Witness[] {
  return listRequests(run, method).flatMap(({ payload, result, event, endEvent }) => {
    const current = listAcknowledgedChanges(run).findLast(
      (change) => change.payload.id === payload.id && change.endEvent < event,
    )?.payload.mobile
    if (!result?.sentTo || current === undefined || result.sentTo === current) return []
    // A change that overlaps the request may already be visible.
    const isNewer = listRequests(run, 'changeMobile').some(
      (change) =>
        (change.failed || change.endEvent > event) && change.payload.mobile === result.sentTo,
    )
    if (isNewer) return []
    const because = `${method} texted ${result?.sentTo}; expected the current number, ${current}, or no text.`
    return {
      event: endEvent,
      because,
      requirement: 'code-to-current-number',
      subject: [result?.sentTo, current],
      highlights: [method],
    }
  })
}

export function findDelayedReminders(run: Run): Witness[] {
  return listRequests(run, 'sendReminder').flatMap(({ result, waitedMs, lastEvent: event }) => {
    if (!result?.sentTo)
      return {
        event,
        because: 'A reminder was not sent; expected it even while customers is down.',
        requirement: 'prompt-reminder',
      }
    const because = `A reminder took ${Math.ceil(waitedMs)} ms; expected at most 50 ms.`
    return waitedMs > 50 ? { event, because, requirement: 'prompt-reminder' } : []
  })
}

/** Each customer starts with savings of 1,000 and a card debt of 300. */
function listImbalances(run: Run): { customer: number; missing: number }[] {
  const cards = run.table<{ customer: number; debt: number }>('cards', 'cards')
  return run
    .table<{ customer: number; balance: number }>('accounts', 'savings')
    .map(({ customer, balance }) => {
      const debt = cards.find((card) => card.customer === customer)?.debt ?? 0
      return { customer, missing: 700 - (balance - debt) }
    })
    .filter(({ missing }) => missing !== 0)
}

const hasPayments = (run: Run) => listRequests(run, 'payBill').some(({ failed }) => !failed)
const canSettle = (run: Run) => hasPayments(run) && run.knobs.outage === 'brief'

export default [
  eventually('every copy matches the customer’s current number', findStaleCopies, {
    id: 'every-copy-customer-number',
    role: 'invariant',
    cannotJudge: ['messages'],
    scenarios: changeScenarios,
  }),

  always('every acknowledged change is stored with its own version', findMisreportedChanges, {
    id: 'acknowledged-changes-stored',
    role: 'invariant',
    scenarios: changeScenarios,
  }),

  always(
    'a healthy service receives each change within 250 ms',
    (run) => {
      const faults = [...run.events('crash'), ...run.events('pause')]
      const affected = faults.map(({ instance }) => getService(instance))
      if (affected.includes('customers') || affected.includes('broker')) return undefined
      const healthy = subscribers.filter((service) => !affected.includes(service))
      return healthy.flatMap((service) => {
        const updates = listUpdates(run, service)
        return listAcknowledgedChanges(run).flatMap(({ payload, result, sentMs, event }) => {
          // A later version of the same customer replaces this change.
          const isReceived = updates.some(
            ({ payload: update, atMs }) =>
              update?.id === payload.id &&
              update.version >= result?.version &&
              atMs <= sentMs + 250,
          )
          if (isReceived) return []
          const because = `${service} did not receive the change of customer ${payload.id} within 250 ms.`
          return { event, because, subject: `customer ${payload.id}` }
        })
      })
    },
    { id: 'service-up-hears-change', role: 'performance', scenarios: changeScenarios },
  ),

  always('no security code goes to an old number', (run) => findMisdirectedTexts(run, 'sendCode'), {
    id: 'codes-use-current-number',
    role: 'invariant',
    scenarios: ['ask-or-copy'],
  }),

  always('every reminder is sent within 50 ms', findDelayedReminders, {
    id: 'reminders-are-sent',
    role: 'performance',
    scenarios: ['ask-or-copy'],
  }),

  eventually(
    'payments neither lose nor create money',
    (run) =>
      listImbalances(run).map(({ customer, missing }) => ({
        event: listRequests(run, 'payBill').find(({ payload }) => payload.customer === customer)
          ?.endEvent,
        because: `The savings minus the debt of customer ${customer} are ${700 - missing} instead of 700.`,
        subject: `customer ${customer}`,
      })),
    { id: 'money-conserved', role: 'invariant', scenarios: ['card-payment'], when: canSettle },
  ),

  eventually(
    'every acknowledged payment is credited once, or refunded if the card is closed',
    (run) =>
      listRequests(run, 'payBill').flatMap(({ payload, outcome, endEvent }) => {
        if (outcome !== 'ok') return []
        const card = run.table('cards', 'cards').find((row) => row.customer === payload.customer)
        const payment = run.table('accounts', 'payments').find(({ id }) => id === payload.id)
        const amounts = run
          .table('accounts', 'payments')
          .filter(({ customer }) => customer === payload.customer)
          .map(({ id, amount }) => (id === payload.id ? payload.amount : amount))
        const [status, debt] = card.is_open
          ? ['completed', amounts.reduce((debt, amount) => debt - amount, 300)]
          : ['refunded', 300]
        if (payment?.status === status && card.debt === debt) return []
        return {
          event: endEvent,
          because: `${payload.id} is ${payment?.status ?? 'missing'} with a debt of ${card.debt}, but it should be ${status} with a debt of ${debt}.`,
          subject: payload.id,
        }
      }),
    { id: 'payments-settled', role: 'invariant', scenarios: ['card-payment'], when: canSettle },
  ),

  always(
    'accounts attempts each credit at most 8 times',
    (run) =>
      listRequests(run, 'payBill').flatMap(({ payload }) => {
        const attempts = listCalls(run, 'cards', 'creditCard').filter(
          (attempt) => attempt.payload.id === payload.id,
        )
        if (attempts.length <= 8) return []
        const because = `${payload.id} was attempted ${attempts.length} times, but the limit is 8.`
        return { event: attempts[8]?.event, because, subject: payload.id }
      }),
    { id: 'bounded-attempts', role: 'invariant', scenarios: ['card-payment'], when: hasPayments },
  ),

  compare('a payment that exhausts its attempts is held for review without a refund', {
    id: 'payment-held',
    runs: {
      brief: { variant: 'saga', scenario: 'card-payment' },
      lasting: { variant: 'saga', scenario: 'card-payment', knobs: { outage: 'lasting' } },
    },
    measure: (run) =>
      run.table('accounts', 'payments').filter(({ id, status, customer, amount }) => {
        const attempts = listCalls(run, 'cards', 'creditCard').filter(
          ({ payload }) => payload.id === id,
        )
        const imbalance = listImbalances(run).find((it) => it.customer === customer)
        return status === 'review' && attempts.length === 8 && imbalance?.missing === amount
      }).length,
    unit: 'payments held after 8 attempts',
    holds: ({ brief, lasting }) => brief === 0 && lasting === 3,
  }),

  sometimes(
    'a customer changes a number during the cards outage',
    (run) => {
      const crash = run.events('crash').find(({ instance }) => instance === 'cards')
      const restart = run.events('restart').find(({ instance }) => instance === 'cards')
      const change = listRequests(run, 'changeMobile').find(
        ({ event }) => crash && event > crash.event && event < (restart?.event ?? Infinity),
      )
      return (
        change && {
          event: change.event,
          because: `Customer ${change.payload.id} changed a number while cards was down.`,
        }
      )
    },
    {
      id: 'change-made-while-cards',
      role: 'demonstration',
      scenarios: ['cards-away'],
      when: (run) => run.events('crash').some(({ instance }) => instance === 'cards'),
      never: 'No customer changed a number during the cards outage',
    },
  ),

  sometimes(
    'a service receives an older version after a newer one',
    (run) => {
      const highestVersions = new Map<string, number>()
      for (const { to, payload, event } of listDeliveries(run)) {
        const key = `${getService(to)}:${payload.id}`
        const highest = highestVersions.get(key) ?? 0
        if (payload.version < highest)
          return { event, because: `${to} received version ${payload.version} after ${highest}.` }
        highestVersions.set(key, payload.version)
      }
      return undefined
    },
    {
      id: 'older-number-arrives-last',
      role: 'demonstration',
      scenarios: ['correction'],
      when: (run) => run.knobs.loans === 2 && run.published('customers').length > 0,
      never: 'No service received an older version after a newer one',
    },
  ),

  always('every summary contains the responses of its four owners', findWrongSummaries, {
    id: 'summary-from-owners',
    role: 'invariant',
    scenarios: ['summary'],
  }),

  compare('an outage leaves stale copies with direct calls, but not with events', {
    id: 'events-converge',
    runs: { calls: { variant: 'naive' }, events: {} },
    measure: (run) => findStaleCopies(run).length,
    unit: 'stale copies',
    holds: ({ calls, events }) => calls > 0 && events === 0,
  }),

  compare('a late event leaves a stale copy unless the subscriber compares versions', {
    id: 'versions-prevent-overwrite',
    runs: {
      lastArrival: { variant: 'last-arrival', scenario: 'correction' },
      versioned: { scenario: 'correction' },
    },
    measure: (run) => findStaleCopies(run).length,
    unit: 'stale copies',
    holds: ({ lastArrival, versioned }) => lastArrival > 0 && versioned === 0,
  }),

  compare('an outage loses money with a single call, but not with a saga', {
    id: 'saga-conserves-money',
    runs: {
      singleCall: { variant: 'naive', scenario: 'card-payment' },
      saga: { variant: 'saga', scenario: 'card-payment' },
    },
    measure: (run) => listImbalances(run).length,
    unit: 'customers with a wrong total',
    holds: ({ singleCall, saga }) => singleCall > 0 && saga === 0,
  }),
]
