import { eventually, exercise, type Run } from 'orrery'
import aStepInTheMiddleSolution from './exercises/a-step-in-the-middle/solution.patch'
import wrongChangeCoachAlone from './exercises/a-step-in-the-middle/wrong-change-coach-alone.patch'
import wrongSaySkillsparsedAgainWithMoreSkills from './exercises/a-step-in-the-middle/wrong-say-skillsparsed-again-with-more-skills.patch'
import nobodyLeftWonderingSolution from './exercises/nobody-left-wondering/solution.patch'
import wrongWaitForOnePersonAfterOther from './exercises/nobody-left-wondering/wrong-wait-for-one-person-after-other.patch'
import wrongWarnEverybodyAtOnce from './exercises/nobody-left-wondering/wrong-warn-everybody-at-once.patch'
import readBothSolution from './exercises/read-both/solution.patch'
import wrongDoNotLookAtVersion from './exercises/read-both/wrong-do-not-look-at-version.patch'
import wrongReadNewVersionOnly from './exercises/read-both/wrong-read-new-version-only.patch'
import whoHasFewJobsSolution from './exercises/who-has-few-jobs/solution.patch'
import wrongFewerThanThreeSkillsWillDo from './exercises/who-has-few-jobs/wrong-fewer-than-three-skills-will-do.patch'
import wrongJobSearchCallsCoach from './exercises/who-has-few-jobs/wrong-job-search-calls-coach.patch'

interface Candidate {
  id: string
  jobs: string[] | null
}

const candidates = (run: Run) => run.table<Candidate>('candidate', 'candidates')

const most = { silenceMs: 1_000, moreLetters: 20 }
const letters = (run: Run) =>
  run
    .events('log')
    .filter(({ instance, payload }) => instance === 'mail' && String(payload).startsWith('to '))
/** For each person: their letters, and how long the one after the welcome took. */
function post(run: Run) {
  const all = letters(run)
  return run.requests().map(({ event, sentMs, payload: { id } }) => {
    const own = all.filter(({ payload }) => String(payload).startsWith(`to ${id}:`))
    const texts = own.map(({ payload }) => String(payload))
    return { event, id, texts, silenceMs: Math.ceil((own[1]?.atMs ?? run.endMs) - sentMs) }
  })
}
const mostSilent = (run: Run) => post(run).reduce((a, b) => (b.silenceMs > a.silenceMs ? b : a))
/** Letters beyond the two that everybody gets. */
const moreLetters = (run: Run) =>
  post(run).reduce((sum, { texts }) => sum + Math.max(0, texts.length - 2), 0)

export default [
  exercise({
    id: 'who-has-few-jobs',
    title: 'Care for those with few jobs',
    task: 'The coach invites whoever has only one skill. Invite everybody for whom fewer than three jobs were found instead. Which files did you change, and whom did you have to ask?',
    hint: 'Somebody already says how many jobs were found. `coach.ts` listens to another event [6].',
    answer:
      'One, and nobody. `JobsFound` was out already, for the candidate service and for mail; a third listener gets a copy of its own. That is what choreography is good at: a new reaction at an end of the way. The price is that the job search does not know who would suffer if it stopped saying so.',
    scenario: 'parser-away',
    check: eventually('invited is who was found fewer than three jobs', (run) => {
      const invited = new Set(run.table('coach', 'invitations').map(({ candidate }) => candidate))
      for (const { id, jobs } of candidates(run)) {
        const found = jobs?.length ?? 0
        if (!jobs || found < 3 === invited.has(id)) continue
        const because = invited.has(id)
          ? `${id} is invited, with ${found} jobs`
          : `${id} has ${found} jobs and no invitation`
        return { because }
      }
      return undefined
    }),
    solution: whoHasFewJobsSolution,
    wrong: [
      {
        title: 'The job search calls the coach',
        told: 'jobs calls coach',
        edits: wrongJobSearchCallsCoach,
      },
      {
        title: 'Fewer than three skills will do',
        told: 'is invited, with',
        edits: wrongFewerThanThreeSkillsWillDo,
      },
    ],
  }),

  exercise({
    id: 'read-both',
    title: 'Nobody is put aside',
    task: 'In *new-form* some people send `documents`, a list of texts, in place of `cv`. Have every one of them hear of a job, and nothing left among the dead letters. Change `parser.ts` alone. Why must the reader be deployed before the form that needs it?',
    hint: 'The event says which version it is. Both come at the same time, for as long as old pages are open and old events wait in the queue.',
    answer:
      'Because the writer asks nobody. As soon as the new form is out its events are there, and who cannot read them puts them aside. The other way round nothing happens: a reader of both versions has only the old one to read for a while. For the same reason the old version cannot be dropped on the day the new one comes.',
    scenario: 'new-form',
    trials: [{ scenario: 'parser-away' }],
    check: eventually('everybody hears of a job, and nothing lies aside', (run) => {
      const [dead] = run.events('deadLetter')
      if (dead) return { event: dead.event, because: `${dead.payload.why}` }
      const without = candidates(run).find(({ jobs }) => !jobs?.length)
      return without && { because: `${without.id} was told of no job` }
    }),
    solution: readBothSolution,
    wrong: [
      {
        title: 'Do not look at the version',
        told: 'was told of no job',
        edits: wrongDoNotLookAtVersion,
      },
      {
        title: 'Read the new version only',
        told: 'I read 2',
        edits: wrongReadNewVersionOnly,
      },
    ],
  }),

  exercise({
    id: 'a-step-in-the-middle',
    title: 'A step in the middle',
    task: 'Whoever has only one skill learns to drive before jobs are looked for. The coach sees to it: it hears `SkillsParsed` and says `SkillsImproved`, for everybody, with `driving` added where there was only one skill. Jobs are looked for once for each person, with the improved list. Which files did you change this time, and how many would it be in `orchestration`?',
    hint: 'Say it from `coach.ts`, with the same `correlationId`. Then ask who still acts on the old event.',
    answer:
      'Two: the coach, and the job search, which has to listen to another event. A new reaction at an end touches nobody; a step in the middle moves whoever came after it. The orchestrator has a list, and there it is one line. And whoever says the same event that it listens to has built a ring, which no file shows.',
    scenario: 'parser-away',
    check: eventually('jobs are looked for once, with the improved skills', (run) => {
      const improved = new Map(
        run.published('SkillsImproved').map(({ request, payload }) => [request, payload.skills]),
      )
      const searched = new Set<number>()
      const parsed = new Map<number, number>()
      for (const { request, event, payload } of run.published('SkillsParsed')) {
        const times = (parsed.get(request) ?? 0) + 1
        parsed.set(request, times)
        if (times > 2)
          return { event, because: `the skills of ${payload.candidate} go round in a ring` }
      }
      for (const { request, event, payload } of run.published('JobsFound')) {
        const { candidate } = payload
        if (searched.size === searched.add(request).size)
          return { event, because: `jobs were looked for again for ${candidate}` }
        const skills = improved.get(request)
        if (!skills) return { event, because: `jobs for ${candidate} were found without the coach` }
        if (skills.length < 2) return { event, because: `${candidate} learnt nothing` }
        if (skills.includes('driving') && !payload.jobs.includes('courier'))
          return { event, because: `${candidate} can drive, and the job search did not know` }
      }
      return undefined
    }),
    solution: aStepInTheMiddleSolution,
    wrong: [
      {
        title: 'Change the coach alone',
        told: 'the job search did not know',
        edits: wrongChangeCoachAlone,
      },
      {
        title: 'Say SkillsParsed again, with more skills',
        told: 'go round in a ring',
        edits: wrongSaySkillsparsedAgainWithMoreSkills,
      },
    ],
  }),

  exercise({
    id: 'nobody-left-wondering',
    title: 'Nobody is left wondering',
    task: 'While the reader is away, people are welcomed and then hear nothing. Targets: within a second of registering everybody has a second letter, with their jobs or with word that it takes longer; and the forty people get at most 20 letters more than now. Why does no service notice the delay by itself?',
    hint: '`mail.ts` hears both ends of the way, and `letters` says what it has written to whom. A subscription takes one event at a time, unless it is given a `concurrency`.',
    answer:
      'Each acts on what it hears, and an event that does not come is heard by nobody. To miss it, somebody has to know what should follow what, and how soon. Now mail knows that: a small piece of an orchestrator, which watches and gives no orders. The less patient it is, the more people are told of a delay that they would never have noticed.',
    scenario: 'parser-away',
    knobs: { rate: 3 },
    targets: [
      {
        title: 'The longest wait for a second letter',
        unit: 'ms',
        atMost: most.silenceMs,
        measure: (run) => mostSilent(run).silenceMs,
      },
      { title: 'More letters', atMost: most.moreLetters, measure: moreLetters },
    ],
    check: eventually('a second letter within a second, for 20 letters more', (run) => {
      const untold = post(run).find(({ texts }) => !texts.some((text) => text.includes('we found')))
      if (untold) return { event: untold.event, because: `${untold.id} never read “we found”` }
      const { event, id, silenceMs } = mostSilent(run)
      if (silenceMs > most.silenceMs)
        return { event, because: `${id} waited ${silenceMs} ms for a second letter` }
      const more = moreLetters(run)
      if (more <= most.moreLetters) return undefined
      return { because: `${more} more letters were written: most people have their jobs in time` }
    }),
    solution: nobodyLeftWonderingSolution,
    wrong: [
      {
        title: 'Warn everybody at once',
        told: 'more letters were written',
        edits: wrongWarnEverybodyAtOnce,
      },
      {
        title: 'Wait for one person after the other',
        told: 'for a second letter',
        edits: wrongWaitForOnePersonAfterOther,
      },
    ],
  }),
]
