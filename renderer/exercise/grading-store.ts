/** Tracks exercise submissions and their grading. */
import type { Params, Payload } from '../../app/contract/api.ts'
import type { Client } from '../../app/contract/client.ts'
import { failureOf } from '../../app/contract/errors.ts'
import { createStore } from '../create-store.ts'
import { showRun } from '../run-settings/actions.ts'
import { client } from '../store/client.ts'
import { flushEdits, labStore } from '../store/lab.ts'
import { type Files, userVariant } from '../store/variant-files.ts'

export type Verdict = Payload<'judged'>['verdict']

export interface Answer {
  readonly lab: string
  readonly exercise: string
  /** The user's files at the time of submission. */
  readonly code: Files
  /** The job ID. Null until the main process assigns it. */
  readonly run: number | null
  readonly progress: Payload<'judging'> | null
  /** Null during grading, and if grading could not run. */
  readonly verdict: Verdict | null
  /** The reason that grading could not run. */
  readonly problem: string | null
}

/** The latest submission for each exercise, keyed by lab and exercise. */
export const answersStore = createStore<{ answers: ReadonlyMap<string, Answer> }>({
  answers: new Map(),
})

const getKey = (lab: string, exercise: string) => `${lab}/${exercise}`

export const isTried = ({ verdict, problem }: Answer): boolean =>
  verdict === null && problem === null

export function answerTo(
  { answers }: { answers: ReadonlyMap<string, Answer> },
  lab: string,
  exercise: string,
): Answer | null {
  return answers.get(getKey(lab, exercise)) ?? null
}

function storeAttempt(answer: Answer): void {
  const { lab, exercise } = answer
  answersStore.set(({ answers }) => {
    return { answers: new Map(answers).set(getKey(lab, exercise), answer) }
  })
}

let subscribedClient: Client | null = null

function subscribeToGrading(): void {
  if (subscribedClient === client()) return
  subscribedClient = client()
  subscribedClient.on('judging', (progress) => {
    const answer = [...answersStore.get().answers.values()].find(({ run }) => run === progress.run)
    if (answer && isTried(answer)) storeAttempt({ ...answer, progress })
  })
  subscribedClient.on('judged', ({ run, verdict }) => {
    const answer = answerTo(answersStore.get(), verdict.lab, verdict.exercise)
    // The event can arrive before the response that contains the job ID.
    if (answer && isTried(answer) && (answer.run ?? run) === run)
      storeAttempt({ ...answer, verdict })
  })
}

/** Grades the user's current files on `seeds` seeds, or on a small default number. */
export async function tryAnswer(exercise: string, seeds?: number): Promise<void> {
  const { id: lab, edits: code } = labStore.get()
  if (lab === null) return
  subscribeToGrading()
  void flushEdits()
  const submitted: Answer = {
    lab,
    exercise,
    code,
    run: null,
    progress: null,
    verdict: null,
    problem: null,
  }
  storeAttempt(submitted)
  const current = () => answerTo(answersStore.get(), lab, exercise)
  try {
    const { run } = await client().judgeExercise({
      ...{ lab, exercise, code: { ...code } },
      ...(seeds === undefined ? {} : { seeds }),
    })
    const answer = current()
    if (answer?.code === code && answer.run === null) storeAttempt({ ...answer, run })
    else void client().stopRun({ run })
  } catch (error) {
    if (current() === submitted) storeAttempt({ ...submitted, problem: failureOf(error).message })
  }
}

/** Cancels grading and discards the submission. */
export function stopTrying({ lab, exercise, run }: Answer): void {
  answersStore.set(({ answers }) => {
    const others = new Map(answers)
    others.delete(getKey(lab, exercise))
    return { answers: others }
  })
  if (run !== null)
    void client()
      .stopRun({ run })
      .catch(() => {})
}

/** Returns the request that reproduces the failed run, or null if no run failed. */
export function failedRun({ lab, exercise, code, verdict }: Answer): Params<'startRun'> | null {
  if (!verdict?.failed) return null
  const { scenario, seed, knobs, faults, withoutScenarioFaults } = verdict.failed
  return {
    ...{ lab, exercise, variant: userVariant, base: verdict.variant, code: { ...code } },
    ...{ scenario, seed, knobs: { ...knobs }, faults: [...faults], history: true },
    ...(withoutScenarioFaults ? { withoutScenarioFaults } : {}),
  }
}

/** Repeats the failed run and seeks to the failure. */
export function showFailure(answer: Answer): void {
  const run = failedRun(answer)
  if (run) showRun(run, answer.verdict?.failed?.event ?? 0)
}
