import { always, crash, eventually, exercise, type Run } from 'orrery'
import allWithin900MsSolution from './exercises/all-within-900-ms/solution.patch'
import wrongTickFirstSoThatNothing from './exercises/all-within-900-ms/wrong-tick-first-so-that-nothing.patch'
import wrongWaitLessForEachAnswer from './exercises/all-within-900-ms/wrong-wait-less-for-each-answer.patch'
import twoAtOnceSolution from './exercises/two-at-once/solution.patch'
import wrongEverythingAtOnceButMail from './exercises/two-at-once/wrong-everything-at-once-but-mail.patch'
import wrongStartBothAndGoOn from './exercises/two-at-once/wrong-start-both-and-go-on.patch'
import whatNobodyWaitsForSolution from './exercises/what-nobody-waits-for/solution.patch'
import wrongGoOnWithoutFilm from './exercises/what-nobody-waits-for/wrong-go-on-without-film.patch'
import wrongStartStepAndDo from './exercises/what-nobody-waits-for/wrong-start-step-and-do.patch'

/** When a service began with each sign-up for the last time, and when it had answered. */
const step = (run: Run, service: string) =>
  new Map(run.calls(service).map((call) => [call.payload.flow as string, call]))

const signUps = (run: Run) => run.requests().filter(({ method }) => method === 'signUp')

const mostWaitMs = 900

/** Who waited longest from click to welcome. Without one, the wait lasts to the end of the run. */
function longestWait(run: Run) {
  const letters = step(run, 'mail')
  let longest = { ms: 0, event: 0, because: '' }
  for (const { payload, sentMs, event, outcome } of signUps(run)) {
    // Elsewhere some click while the orchestrator is dead, and are promised nothing.
    const isOwed = outcome === 'ok' || run.scenario === 'six-at-once'
    if (!isOwed || payload.card === 'expired') continue
    const letter = letters.get(payload.flow)
    const welcome = letter?.outcome === 'ok' ? letter : undefined
    const ms = Math.ceil((welcome?.endMs ?? run.endMs) - sentMs)
    const how = welcome ? `welcomed after ${ms} ms` : 'never welcomed'
    if (ms > longest.ms)
      longest = { ms, event: welcome?.endEvent ?? event, because: `${payload.flow} was ${how}` }
  }
  return longest
}

export default [
  exercise({
    id: 'two-at-once',
    title: 'Two steps at once',
    task: 'The region and the first film do not need each other. Ask for both at the same time, and write the welcome when both are there. A sign-up then takes a fifth less. Why not ask the bank and the user service at once as well?',
    hint: '`run` in `signup.ts` takes one step after the other. Let the list at [1] hold groups, and take each group with `Promise.all`. `take` can stay as it is: every step has a tick of its own.',
    answer:
      'Because one of them may say no, and the other has then done something for nobody: a hold on the card of somebody whose address is taken. What can be refused goes first, and in turn. Steps that only need time can share it.',
    scenario: 'double-click',
    trials: [{ scenario: 'orchestrator-dies' }],
    check: always(
      'region and first film are asked for together, between card and welcome',
      (run) => {
        const [user, card, region, film, mail] = [
          'user',
          'payment',
          'location',
          'recommendation',
          'mail',
        ].map((service) => step(run, service))
        const isCalm = run.scenario === 'double-click'
        for (const [flow, { event }] of card!) {
          if (event < (user!.get(flow)?.endEvent ?? 0))
            return { event, because: `the bank was asked about ${flow} before it had an account` }
        }
        for (const [flow, { event, endEvent }] of region!) {
          const other = film!.get(flow)
          const letter = mail!.get(flow)
          if (isCalm && (!other || other.event > endEvent))
            return { event, because: `the film of ${flow} had to wait for the region` }
          if (isCalm && letter && letter.event < Math.max(endEvent, other!.endEvent))
            return { event: letter.event, because: `${flow} was welcomed with a step still open` }
        }
        return undefined
      },
    ),
    solution: twoAtOnceSolution,
    wrong: [
      {
        title: 'Everything at once but the mail',
        told: 'before it had an account',
        edits: wrongEverythingAtOnceButMail,
      },
      {
        title: 'Start both and go on',
        told: 'was welcomed with a step still open',
        edits: wrongStartBothAndGoOn,
      },
    ],
  }),

  exercise({
    id: 'all-within-900-ms',
    title: 'Six people, one death, 900 ms',
    task: 'In *six-at-once* the orchestrator dies and takes 300 ms to come back. Have all six welcomed within 900 ms of their click, with no effect twice. How you do it is up to you. Why may a step be repeated of which nobody knows whether it was done?',
    hint: 'Look at what the next life does first, at [5] in `signup.ts`, and at how many sign-ups it works on at a time.',
    answer:
      'Because the service recognises it: the flow’s id is a key there. The orchestrator could not find out by itself, since it died between the effect and its own tick. Resumed in turn, sign-ups are gentle on services that have just started; all at once, they are fast. With thousands of them you would take a few at a time.',
    scenario: 'six-at-once',
    // Here it dies before the bank has been asked.
    trials: [
      { scenario: 'orchestrator-dies', faults: [crash('signup').before('call:authorize', 18)] },
    ],
    targets: [
      {
        title: 'longest wait for a welcome',
        unit: 'ms',
        atMost: mostWaitMs,
        measure: (run) => longestWait(run).ms,
      },
    ],
    check: eventually('everybody is welcomed within 900 ms', (run) => {
      const { ms, event, because } = longestWait(run)
      return ms > mostWaitMs ? { event, because } : undefined
    }),
    solution: allWithin900MsSolution,
    wrong: [
      {
        title: 'Tick first, so that nothing is done again',
        told: 'was never welcomed',
        edits: wrongTickFirstSoThatNothing,
      },
      {
        title: 'Wait less for each answer',
        told: 'was never welcomed',
        edits: wrongWaitLessForEachAnswer,
      },
    ],
  }),

  exercise({
    id: 'what-nobody-waits-for',
    title: 'What nobody waits for',
    task: 'In *suggestions-away* people wait up to a second for their welcome, because nobody can tell them what to watch. Let them in at once, and see that all of them get their first film in the end, whoever dies meanwhile. Which rule did you follow, and which file of which team did you have to change?',
    hint: 'Leave out nothing, and start nothing that has no tick. The list at [1] in `signup.ts` is all you need.',
    answer:
      'What may be refused first, what is waited for next, everything else last. One list in one file changed, and the recommendation team need not know. A step that goes on by itself, outside the list, is in memory only: nobody takes it up again.',
    scenario: 'suggestions-away',
    trials: [{ faults: [crash('signup').at(2_100)] }],
    check: eventually('nobody waits for a film, and all get one', (run) => {
      const letters = step(run, 'mail')
      const films = new Set(run.table('recommendation', 'suggestions').map(({ flow }) => flow))
      const isCalm = !run.events('crash').some(({ instance }) => instance === 'signup')
      for (const { payload, sentMs } of signUps(run)) {
        const letter = letters.get(payload.flow)
        if (!letter) continue
        if (!films.has(payload.flow))
          return { event: letter.event, because: `${payload.flow} never got a film` }
        const waitedMs = letter.sentMs - sentMs
        if (isCalm && waitedMs > 450)
          return {
            event: letter.event,
            because: `${payload.flow} was welcomed after ${Math.round(waitedMs)} ms`,
          }
      }
      return undefined
    }),
    solution: whatNobodyWaitsForSolution,
    wrong: [
      {
        title: 'Go on without a film',
        told: 'never got a film',
        edits: wrongGoOnWithoutFilm,
      },
      {
        title: 'Start the step and do not wait for it',
        told: 'never got a film',
        edits: wrongStartStepAndDo,
      },
    ],
  }),
]
