import {
  crash,
  delay,
  drop,
  eventually,
  exercise,
  type Run,
  type Trial,
  type Witness,
} from 'orrery'
import {
  findDeadLetter,
  findDuplicateEmails,
  findIncorrectOffers,
  listCandidates,
  listJobs,
  listSkills,
} from './checks.ts'

/** Each trial loses one message to the broker, which is a publication or an acknowledgment. */
const loseMessages = (service: string): Trial[] =>
  [2, 3].map((nth) => ({ faults: [drop(service, 'broker', nth)], seeds: 2 }))

function findRejectedForms(run: Run): Witness[] {
  return listCandidates(run).flatMap(({ id, version }) => {
    const deadLetter = findDeadLetter(run, 'CandidateRegistered', id)
    if (![1, 2].includes(version) || !deadLetter) return []
    const because = `the version ${version} event of ${id} was dead-lettered; expected it to be parsed`
    return { event: deadLetter.event, because }
  })
}

/** Finds events with a new version, or with a message ID that cannot identify duplicates. */
function findIncompatibleEvents(run: Run, topic: string): Witness[] {
  const messages = run.published(topic)
  return messages.flatMap(({ event, id, payload }) => {
    const subject = `${topic} for ${payload?.candidateId}`
    if (payload?.version !== 1)
      return { event, because: `${subject} has version ${payload?.version}; expected 1` }
    const conflict = messages.find(
      (other) => (other.id === id) !== (other.payload?.candidateId === payload.candidateId),
    )
    if (!conflict) return []
    const because =
      conflict.id === id
        ? `${subject} has the message ID of another candidate; expected its own`
        : `${subject} was repeated with another message ID; expected the same ID`
    return { event, because }
  })
}

function findIncorrectSkills(run: Run): Witness[] {
  const forms = listCandidates(run)
  return run.published('SkillsParsed').flatMap(({ event, payload }) => {
    const form = forms.find(({ id }) => id === payload?.candidateId)
    if (!form) return []
    const subject = `the version ${form.version} form of ${form.id}`
    if (![1, 2].includes(form.version))
      return { event, because: `${subject} was parsed; expected only a dead letter` }
    const actual = JSON.stringify([payload.skills].flat().sort())
    const expected = JSON.stringify(listSkills(form).sort())
    if (actual === expected) return []
    return { event, because: `${subject} has the skills ${actual}; expected ${expected}` }
  })
}

/** Each fault can repeat a delivery, so it permits one more rejection of an unsupported event. */
function findRetriedForms(run: Run): Witness[] {
  const faults = [...run.events('crash'), ...run.events('drop'), ...run.events('duplicate')]
  return listCandidates(run).flatMap(({ id, version, request }) => {
    const rejections = run
      .events('nack')
      .filter((nack) => nack.instance === 'parser' && nack.request === request)
    if ([1, 2].includes(version) || rejections.length <= 1 + faults.length) return []
    const because = `the version ${version} event of ${id} was rejected ${rejections.length} times; expected no retries`
    return { event: rejections[1]!.event, because }
  })
}

/** Finds offers that cannot be based on the result of the job search, because they precede it. */
function findEarlyOffers(run: Run): Witness[] {
  const results = run.published('JobsFound')
  return run.published('CoachingOffered').flatMap(({ event, payload }) => {
    const id = payload?.candidateId
    const result = results.find((message) => message.payload.candidateId === id)
    if (result && result.event < event) return []
    return {
      event,
      because: `${id} has an offer before the job search ended; expected it afterward`,
    }
  })
}

export default [
  exercise({
    id: 'who-has-few-jobs',
    title: 'Offer coaching to candidates with few jobs',
    task: 'The coach publishes `CoachingOffered` for candidates with at most one skill. Change `coach.ts` so that it publishes the event if and only if the job search found fewer than three jobs for the candidate. Use the result of the job search instead of predicting it. Keep the fields of the event, and do not call another service. A repeated offer is acceptable if it has the same message ID, but no offer may be lost if the coach crashes or a message to the broker is lost. Which services would change if the coach had to improve the skills before the job search?',
    hint: 'Another service already publishes the information that the coach needs. Look at the event that `jobs.ts` emits.',
    answer:
      'Two services would change. The coach would publish a new event, such as `SkillsImproved`, and the job search would subscribe to it instead of `SkillsParsed`. A reaction at the end of a workflow needs only a subscription, whereas a step in the middle also changes its successor. If the coach published `SkillsParsed` again, it would receive its own event and create a cycle.',
    scenario: 'parser-away',
    editable: ['coach.ts'],
    suspends: ['coach-reacts'],
    trials: [
      ...loseMessages('coach'),
      { faults: [crash('coach').before('publish', 1)], seeds: 1 },
      { faults: [crash('coach').after('publish', 2)], seeds: 1 },
    ],
    check: eventually(
      'the coach makes an offer to exactly the candidates with fewer than three jobs',
      (run) => [
        ...findIncorrectOffers(run, (form) => listJobs(form).length < 3),
        ...findEarlyOffers(run),
        ...findIncompatibleEvents(run, 'CoachingOffered'),
      ],
      { id: 'offers-follow-jobs', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'read-both',
    title: 'Support two event versions',
    task: 'The parser dead-letters every event whose `version` is not 1. Version 2 replaces `resume` with `documents`, which is a list of zero or more texts. Change `parser.ts` so that it supports both versions and reports each skill in any of the texts once. Keep the format and the message ID of `SkillsParsed`. An event of any other version must still be dead-lettered without retries, with its version number in the reason. No event may be lost if the parser crashes or a message to the broker is lost. Why must you deploy this parser before the new form?',
    hint: 'Select the field by `version`, because a later version can use the same field name for something else. A skill can occur in several documents.',
    answer:
      'The publisher does not know which versions its subscribers support. If the form is deployed first, its events are dead-lettered until the parser is updated, and an operator must replay them. Deploying the parser first is harmless. It must keep supporting version 1 for as long as old clients or queued events exist.',
    scenario: 'new-form',
    editable: ['parser.ts'],
    trials: [
      ...loseMessages('parser'),
      { faults: [crash('parser').before('publish', 2)], seeds: 1 },
      { faults: [crash('parser').after('publish', 2)], seeds: 1 },
    ],
    check: eventually(
      'the parser reports the skills of versions 1 and 2 and rejects other versions immediately',
      (run) => [
        ...findRejectedForms(run),
        ...findIncorrectSkills(run),
        ...findIncompatibleEvents(run, 'SkillsParsed'),
        ...findRetriedForms(run),
      ],
      {
        id: 'both-versions-are-parsed',
        role: 'invariant',
        scenarios: ['new-form', 'parser-away'],
      },
    ),
  }),

  exercise({
    id: 'send-once',
    title: 'Send each email once',
    task: 'This version of `mail.ts` sends an email for every delivery of an event. Make each candidate receive each email exactly once, even if the mail service crashes, its database is down for 2 s, the provider is down or returns errors for 2 s, or a call times out. Candidates who share an address get separate emails. After the provider confirms an email, do not call it for that email again, even after a restart. The only exception is a failure of the mail service or its database within 20 ms of the confirmation. An email that keeps failing must still be dead-lettered after at most 10 calls for each copy of its event, and before the run ends. Why is neither a local table nor the provider’s deduplication sufficient by itself?',
    hint: 'The mail service has a database, and `provider.ts` shows the fields that a request can have. Consider a crash just before the call and just after it.',
    answer:
      'The call and the local record cannot commit together. If the record comes first, a crash loses the email, and if it comes second, a crash repeats the call. An idempotency key makes that repeated call harmless. However, real providers keep keys for a limited time, so only the local record protects against an event that is replayed days later.',
    scenario: 'repeated',
    editable: ['mail.ts'],
    trials: [
      ...[
        [crash('provider').at(590, { restartAfterMs: 2_000 })],
        [crash('database/mail').at(590, { restartAfterMs: 2_000 })],
        [crash('database/provider').at(590, { restartAfterMs: 2_000 })],
        [delay('provider', 'mail', 1, 400)],
        [drop('mail', 'provider', 2)],
        [1, 4].map((nth) => crash('mail').before('call:sendEmail', nth)),
        [2, 4].map((nth) => crash('mail').after('call:sendEmail', nth)),
        // Both events of the first candidate arrive again after a restart, during an outage.
        [
          drop('broker', 'candidate', 1),
          crash('jobs').after('publish', 1, { restartAfterMs: 1_000 }),
          crash('mail').at(750, { restartAfterMs: 100 }),
          crash('database/mail').at(1_100, { restartAfterMs: 2_000 }),
        ],
      ].map((faults) => ({ scenario: 'parser-away', faults, seeds: 1 })),
    ],
    targets: [
      {
        title: 'Duplicate emails',
        atMost: 0,
        measure: (run) => findDuplicateEmails(run).length,
      },
    ],
    check: eventually('each email is sent at most once', findDuplicateEmails, {
      id: 'emails-are-sent-once',
      role: 'invariant',
    }),
  }),
]
