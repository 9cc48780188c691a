import {
  always,
  type CallView,
  compare,
  eventually,
  type MessageView,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { type Form, knownSkills } from './lab.ts'

export const requestRules: RequestRules = {
  'POST /candidates': {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      /^[\w-]{1,64}$/.test(body.id) &&
      typeof body.email === 'string' &&
      /^\S{1,64}@\S{1,255}$/.test(body.email) &&
      Number.isInteger(body.version) &&
      (body.version !== 1 || typeof body.resume === 'string'),
    identify: ({ body }) => body.id,
  },
}

/** Replaces some fields of a call. A copy would lose the others, because they are getters. */
export const withFields = (call: CallView, fields: Partial<CallView>): CallView =>
  new Proxy(call, { get: (_, key) => Reflect.get(key in fields ? fields : call, key) })

interface Candidate extends Form {
  /** The event of the first registration request. */
  event: number
  request: number
}
interface Email {
  recipient: string
  template: string
  jobs: string[]
}
interface DeadLetter {
  event: number
  service: string
  reason: string
}
interface FailingEmail extends Candidate {
  topic: string
  subject: string
  attempts: number
}

const topicByTemplate = { welcome: 'CandidateRegistered', jobs: 'JobsFound' }
const services = ['candidate', 'parser', 'jobs', 'coach', 'mail', 'provider']
const topics = ['CandidateRegistered', 'SkillsParsed', 'JobsFound', 'CoachingOffered']
const jobsBySkill: Record<string, string[]> = {
  sql: ['analyst', 'archivist'],
  python: ['tester'],
  welding: ['ship fitter', 'sculptor'],
  dutch: ['guide'],
  driving: ['courier'],
  baking: ['baker', 'pastry chef'],
}

export const listSkills = ({ version, resume, documents }: Form): string[] =>
  knownSkills.filter((skill) =>
    String(version === 1 ? resume : documents)
      .toLowerCase()
      .includes(skill),
  )
export const listJobs = (form: Form): string[] =>
  listSkills(form).flatMap((skill) => jobsBySkill[skill] ?? [])
const describeJobs = (jobs: string[]): string => [...jobs].sort().join(', ') || 'no jobs'
const isReachable = ({ email }: Form): boolean => !email.endsWith('.invalid')
const usesBroker = (run: Run): boolean => run.events('publish').length > 0

export const listEvents = (run: Run, name: string): MessageView[] =>
  run.published('registrations').filter(({ key }) => key === name)

export const listDeliveries = (run: Run, name: string): MessageView[] =>
  services
    .flatMap((service) => run.deliveries(`${service}.events`))
    .filter(({ key }) => key === name)

/** Lists the mail service's calls, each with its body and its idempotency key as the payload. */
export const listProviderCalls = (run: Run): CallView[] =>
  run
    .calls('provider', 'POST /emails')
    .filter(({ from }) => from.startsWith('mail'))
    .map((call) => {
      const { json, headers } = call.http!.request
      return withFields(call, { payload: { ...json, idempotencyKey: headers['idempotency-key'] } })
    })

/** Returns each candidate whose registration was acknowledged or stored. */
export function listCandidates(run: Run): Candidate[] {
  const stored = new Set(run.table('candidate', 'candidates').map(({ id }) => id))
  const candidates = new Map<string, Candidate>()
  for (const { outcome, http, event, request } of run.requests('POST /candidates')) {
    const form = http?.request.json
    if (outcome === 'refused' || Math.floor((http?.status ?? 0) / 100) === 4 || !form) continue
    if ((outcome === 'ok' || stored.has(form.id)) && !candidates.has(form.id))
      candidates.set(form.id, { ...form, event, request })
  }
  return [...candidates.values()]
}

/** Finds an event that a subscriber has set aside, or that has reached the delivery limit. */
export function findDeadLetter(run: Run, topic: string, id: string): DeadLetter | undefined {
  const messages = listEvents(run, topic).filter(({ payload }) => payload?.candidateId === id)
  const moved = run
    .published('dead-letters')
    .find(
      (letter) =>
        letter.payload?.candidateId === id &&
        listDeliveries(run, topic).some(({ to }) => to === letter.from),
    )
  if (moved)
    return { event: moved.event, service: moved.from, reason: moved.payload.failure?.reason ?? '' }
  const exhausted = run
    .events('deadLetter')
    .find(({ payload }) => payload.exchange !== null && messages.some((m) => m.id === payload.id))
  return (
    exhausted && { event: exhausted.event, service: exhausted.peer, reason: exhausted.payload.why }
  )
}

/** A form of another version needs no job search if its event is in a dead-letter queue. */
const needsJobs = (run: Run, { id, version }: Form): boolean =>
  version === 1 || !findDeadLetter(run, 'CandidateRegistered', id)

const listEmails = (run: Run, address: string, template: string): Email[] =>
  run
    .table<Email>('provider', 'emails')
    .filter((email) => email.recipient === address && email.template === template)

/** Returns the candidates who use an address. Each of them gets separate emails. */
const listOwners = (run: Run, address: string): Candidate[] =>
  listCandidates(run).filter(({ email }) => email === address)

const isSameEmail = (a: CallView, b: CallView): boolean =>
  a.payload?.to === b.payload?.to && a.payload?.template === b.payload?.template

const identifyEmail = ({ payload, event }: CallView): string | number =>
  payload?.idempotencyKey ?? event

/** Returns the last failed call or delivery in a workflow. */
const findFailure = (run: Run, request: number): number | undefined =>
  [...run.events('reject'), ...run.events('nack')].findLast(
    (failure) => failure.request === request,
  )?.event

/** Says where the workflow of a candidate stopped on its way to an email. */
function explainMissingEmail(run: Run, { id, request }: Candidate, template: string): string {
  const chain = template === 'jobs' ? topics.slice(0, 3) : topics.slice(0, 1)
  const last = chain.findLast((topic) =>
    listEvents(run, topic).some(({ payload }) => payload?.candidateId === id),
  )
  if (last === undefined) return ''
  if (findDeadLetter(run, last, id)) return `. Its ${last} event was dead-lettered`
  const unheard = run
    .published('registrations')
    .find((message) => message.request === request && !topics.includes(message.key ?? ''))
  if (unheard) return `. No service subscribes to its event ${unheard.key}`
  if (last === chain.at(-1))
    return `. Its ${last} event was published, but mail sent no email for it`
  return `. Its last event was ${last}, and no service published ${chain[chain.indexOf(last) + 1]}`
}

export function findMissingEmails(run: Run, template: string): Witness[] {
  return listCandidates(run)
    .filter((candidate) => isReachable(candidate))
    .filter((candidate) => template === 'welcome' || needsJobs(run, candidate))
    .flatMap((candidate) => {
      const { id, email, event, request } = candidate
      const owners = listOwners(run, email).filter(
        (owner) => template === 'welcome' || needsJobs(run, owner),
      )
      const count = listEmails(run, email, template).length
      if (count > owners.findIndex((owner) => owner.id === id)) return []
      const because =
        owners.length === 1
          ? `${id} registered and received 0 ${template} emails; expected 1`
          : `${owners.length} candidates share ${email}, which received ${count} ${template} emails; expected one for each`
      return {
        event: findFailure(run, request) ?? event,
        because: because + explainMissingEmail(run, candidate, template),
        requirement: owners.length > 1 ? 'separate-emails' : undefined,
        subject: id,
        missing: { service: 'provider', table: 'emails', column: 'recipient', value: email },
      }
    })
}

export function findDuplicateEmails(run: Run): Witness[] {
  return listCandidates(run).flatMap(({ id, email }) =>
    ['welcome', 'jobs'].flatMap((template) => {
      const count = listEmails(run, email, template).length
      // A learner can also send an email through the provider directly.
      const direct = run
        .requests('POST /emails')
        .filter(({ http }) => http?.request.json?.to === email)
      const expected = listOwners(run, email).length + direct.length
      if (count <= expected) return []
      const last = listProviderCalls(run).findLast(
        ({ payload }) => payload.to === email && payload.template === template,
      )
      const cause =
        last?.payload.idempotencyKey === undefined
          ? 'without an idempotency key'
          : 'with a new idempotency key'
      const because = `${id} received ${count} ${template} emails; expected ${expected}. The mail service repeated the call ${cause}`
      return { event: last?.event, because, subject: id }
    }),
  )
}

/** Finds calls that repeat a confirmed call whose result the mail service had time to record. */
function findNeedlessCalls(run: Run): Witness[] {
  const calls = listProviderCalls(run)
  const crashes = run.events('crash').filter(({ instance }) => instance.endsWith('mail'))
  const confirmed = calls.filter(
    ({ outcome, sentMs, endMs = run.endMs }) =>
      outcome === 'ok' && !crashes.some(({ atMs }) => atMs >= sentMs && atMs <= endMs + 20),
  )
  // A slow statement can still be recording the first call when a redelivery starts the second.
  const isRecording = (first: CallView, untilEvent: number) => {
    const count = (kind: string) =>
      run
        .events(kind)
        .filter(
          ({ request, event }) =>
            request === first.request && first.endEvent < event && event < untilEvent,
        ).length
    return count('query') > count('rows') + count('refuse')
  }
  return calls
    .filter((call) => {
      const earlier = confirmed.filter(
        (first) =>
          isSameEmail(first, call) &&
          first.endEvent < call.event &&
          !isRecording(first, call.event),
      )
      // Concurrent calls with the same idempotency key confirm only one email.
      const emails = new Set(earlier.map(identifyEmail))
      const owners = Math.max(1, listOwners(run, call.payload?.to).length)
      return emails.has(identifyEmail(call)) || emails.size >= owners
    })
    .map(({ event, payload }) => ({
      event,
      because: `mail called the provider again for the confirmed ${payload.template} email to ${payload.to}; expected no call`,
    }))
}

/** Returns each email that the provider always fails to send, with its number of calls. */
function listFailingEmails(run: Run): FailingEmail[] {
  const calls = listProviderCalls(run)
  return listCandidates(run)
    .filter((candidate) => !isReachable(candidate))
    .flatMap((candidate) =>
      Object.entries(topicByTemplate)
        .filter(([template]) => template === 'welcome' || needsJobs(run, candidate))
        .map(([template, topic]) => ({
          ...candidate,
          topic,
          subject: `the ${template} email of ${candidate.id}`,
          attempts: calls.filter(
            ({ payload }) => payload?.to === candidate.email && payload.template === template,
          ).length,
        })),
    )
}

/** The broker counts attempts for each copy of an event, so every duplicate raises the limit. */
function findExcessAttempts(run: Run): Witness[] {
  return listFailingEmails(run).flatMap(({ id, event, topic, subject, attempts }) => {
    const published = listEvents(run, topic).filter(({ payload }) => payload?.candidateId === id)
    const duplicated = run.events('duplicate')
    const limit = (run.knobs.deliveryLimit + 1) * (published.length + duplicated.length)
    if (attempts <= limit) return []
    return { event, because: `${subject} had ${attempts} attempts; expected at most ${limit}` }
  })
}

export function findIncorrectOffers(run: Run, qualifies: (form: Form) => boolean): Witness[] {
  const offers = listEvents(run, 'CoachingOffered')
  return listCandidates(run).flatMap((candidate) => {
    const offer = offers.find(({ payload }) => payload?.candidateId === candidate.id)
    const isExpected = needsJobs(run, candidate) && qualifies(candidate)
    if (offer && offer.payload.version !== 1)
      return {
        event: offer.event,
        because: `an offer has version ${offer.payload.version}; expected 1`,
      }
    if (isExpected === (offer !== undefined)) return []
    const subject = `${candidate.id} (skills: ${listSkills(candidate).length}, jobs: ${listJobs(candidate).length})`
    const result = offer ? 'has an offer; expected none' : 'has no offer; expected one'
    return {
      event: offer?.event ?? candidate.event,
      because: `${subject} ${result}`,
      subject: candidate.id,
    }
  })
}

export default [
  eventually(
    'every registered candidate receives job matches by email',
    (run) => findMissingEmails(run, 'jobs'),
    { id: 'every-registered-candidate-hears', role: 'invariant' },
  ),

  eventually(
    'every registered candidate receives a welcome email',
    (run) => findMissingEmails(run, 'welcome'),
    { id: 'every-candidate-is-welcomed', role: 'invariant' },
  ),

  always('no candidate receives an email twice', findDuplicateEmails, {
    id: 'nobody-gets-letter-twice',
    role: 'invariant',
    cannotJudge: ['messages'],
  }),

  eventually(
    'the emailed and stored jobs match the skills in the form',
    (run) =>
      listCandidates(run).flatMap((candidate) => {
        const { id, email, event } = candidate
        const stored = run.table('candidate', 'candidates').find((row) => row.id === id)?.jobs
        if (!stored && needsJobs(run, candidate))
          return [{ event, because: `${id} has no stored job list; expected one`, subject: id }]
        const expected = describeJobs(listJobs(candidate))
        const others = listOwners(run, email)
          .filter((owner) => owner.id !== id)
          .map((owner) => describeJobs(listJobs(owner)))
        const emailed = listEmails(run, email, 'jobs').map(({ jobs }) => jobs)
        // Each other owner of the address accounts for at most one email.
        for (const other of others) {
          const index = emailed.findIndex((jobs) => describeJobs(jobs) === other)
          if (index >= 0) emailed.splice(index, 1)
        }
        return [stored, ...emailed]
          .filter((jobs) => jobs && describeJobs(jobs) !== expected)
          .map((jobs) => ({
            event,
            because: `${id} was matched with ${describeJobs(jobs)}; expected ${expected}`,
            subject: id,
          }))
      }),
    { id: 'jobs-match-skills', role: 'invariant', cannotJudge: ['messages'] },
  ),

  eventually(
    'the coach makes an offer to exactly the candidates with at most one skill',
    (run) => findIncorrectOffers(run, (form) => listSkills(form).length <= 1),
    { id: 'coach-reacts', role: 'invariant', when: usesBroker },
  ),

  eventually(
    'an event that the parser cannot read is dead-lettered with its version',
    (run) =>
      listCandidates(run).flatMap(({ id, version, event }) => {
        if (version === 1) return []
        const deadLetter = findDeadLetter(run, 'CandidateRegistered', id)
        const isParsed = listEvents(run, 'SkillsParsed').some((m) => m.payload?.candidateId === id)
        if (version === 2 && isParsed) return []
        const subject = `the event of ${id} has version ${version}`
        if (!deadLetter)
          return {
            event,
            because: `${subject} and is not dead-lettered; expected a dead letter`,
            subject: id,
            highlights: [`version ${version}`],
          }
        const { reason } = deadLetter
        if (reason.includes(String(version))) return []
        return {
          event,
          because: `${subject}, but the reason is "${reason}"; expected the version`,
          subject: id,
        }
      }),
    { id: 'cannot-read-lies-aside', role: 'invariant', scenarios: ['new-form'] },
  ),

  always(
    'every event carries the correlation ID and the email address of its candidate',
    (run) => {
      const rows = run.table('candidate', 'candidates')
      return topics
        .flatMap((topic) => listEvents(run, topic))
        .flatMap(({ event, key, payload }) => {
          const row = rows.find(({ id }) => id === payload?.candidateId)
          const actual = `${payload?.correlationId} and ${payload?.email}`
          const expected = row ? `${row.correlation_id} and ${row.form.email}` : 'a known candidate'
          if (actual === expected) return []
          return {
            event,
            because: `${key} carries ${actual}; expected ${expected}`,
            subject: [payload?.email, payload?.correlationId],
          }
        })
    },
    {
      id: 'events-correlation-id-belong',
      role: 'invariant',
      cannotJudge: ['messages'],
      precondition: 'a service publishes an event',
      when: usesBroker,
    },
  ),

  always(
    'the only direct calls between services go from mail to the provider',
    (run) =>
      services
        .flatMap((service) => run.calls(service))
        .filter(({ event }) => !run.requests().some((request) => request.event === event))
        .filter(({ from, service }) => service !== 'provider' || !from.startsWith('mail'))
        .map(({ event, from, service }) => ({
          event,
          because: `${from} called ${service}; expected an event`,
        })),
    {
      id: 'no-service-calls-another',
      role: 'invariant',
      precondition: 'a service publishes an event',
      when: usesBroker,
    },
  ),

  always('mail does not call the provider again for a confirmed email', findNeedlessCalls, {
    id: 'deduplicates-before-calling',
    role: 'invariant',
    cannotJudge: ['messages'],
  }),

  always('a failing email stays within the delivery limit of its events', findExcessAttempts, {
    id: 'attempts-are-limited',
    formerNames: ['a failing email has at most 7 attempts for each copy of its event'],
    role: 'invariant',
    scenarios: ['repeated'],
  }),

  // This check is a deadline, because an outage can postpone the last attempt beyond the run.
  eventually(
    'an email that keeps failing is dead-lettered before the run ends',
    (run) =>
      listFailingEmails(run).flatMap(({ id, event, topic, subject, attempts }) => {
        if (attempts === 0)
          return { event, because: `${subject} had no attempt; expected one`, subject: id }
        if (findDeadLetter(run, topic, id)) return []
        return {
          event,
          because: `${subject} failed and is not dead-lettered; expected a dead letter`,
          subject: id,
        }
      }),
    {
      id: 'retries-are-bounded',
      role: 'performance',
      scenarios: ['repeated'],
      when: (run) => run.knobs.deliveryLimit === 6,
    },
  ),

  sometimes(
    'a correlation ID reconstructs a complete workflow',
    (run) => {
      const last = listEvents(run, 'JobsFound')[0]
      if (!last) return undefined
      const steps = topics
        .flatMap((topic) => listEvents(run, topic))
        .filter(({ payload }) => payload?.correlationId === last.payload.correlationId)
        .sort((a, b) => a.event - b.event)
        .map(({ from, key }) => `${from} published ${key}`)
      if (new Set(steps).size < 3) return undefined
      return { event: last.event, because: [...new Set(steps)].join(', then ') }
    },
    {
      id: 'way-no-file-contains',
      role: 'demonstration',
      when: usesBroker,
      never: 'No correlation ID led through a complete workflow',
    },
  ),

  sometimes(
    'the mail service receives an event twice',
    (run) => {
      const deliveries = listDeliveries(run, 'JobsFound').filter(({ to }) => to === 'mail')
      const repeated = deliveries.find(({ id, event }) =>
        deliveries.some((first) => first.id === id && first.event < event),
      )
      return repeated && { event: repeated.event, because: `${repeated.id} arrived again` }
    },
    {
      id: 'event-heard-twice',
      role: 'demonstration',
      scenarios: ['repeated'],
      never: 'The mail service never received an event twice',
    },
  ),

  compare('an outage loses workflows with direct calls, but not with a broker', {
    id: 'broker-loses-nothing',
    runs: { naive: { variant: 'naive' }, broker: {} },
    measure: (run) => findMissingEmails(run, 'jobs').length,
    unit: 'candidates without job matches',
    holds: ({ naive, broker }) => naive > 0 && broker === 0,
  }),

  compare('a poison message blocks valid forms unless it is dead-lettered', {
    id: 'dead-letters-unblock',
    runs: {
      unlimited: { variant: 'no-limit', scenario: 'new-form' },
      limited: { scenario: 'new-form' },
    },
    measure: (run) =>
      listCandidates(run).filter(
        ({ version, email }) => version === 1 && listEmails(run, email, 'jobs').length === 0,
      ).length,
    unit: 'blocked valid forms',
    holds: ({ unlimited, limited }) => unlimited > 0 && limited === 0,
  }),
]
