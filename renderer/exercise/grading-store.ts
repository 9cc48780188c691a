/** Answers to exercises: being tried, or judged, with the code as it was then. */
import type { Params, Payload } from '../../app/contract/api.ts'
import type { Client } from '../../app/contract/client.ts'
import { failureOf } from '../../app/contract/errors.ts'
import { createStore } from '../create-store.ts'
import { showRun } from '../run-settings/actions.ts'
import { client } from '../store/client.ts'
import { flushEdits, labStore } from '../store/lab.ts'
import { type Files, mine } from '../store/variant-files.ts'

/** What is said of an answer. */
export type Verdict = Payload<'judged'>['verdict']

/** One answer. */
export interface Answer {
  readonly lab: string
  readonly exercise: string
  /** The reader's files as they were tried. */
  readonly code: Files
  /** Null until main has named the work. */
  readonly run: number | null
  readonly progress: Payload<'judging'> | null
  /** Null while it is tried, and where it could not be. */
  readonly verdict: Verdict | null
  /** Why there is no verdict. */
  readonly problem: string | null
}

/** The last answer to each exercise, by lab and exercise. */
export const answersStore = createStore<{ answers: ReadonlyMap<string, Answer> }>({
  answers: new Map(),
})

const keyOf = (lab: string, exercise: string) => `${lab}/${exercise}`

/** Whether runs of it are still being made. */
export const isTried = ({ verdict, problem }: Answer): boolean =>
  verdict === null && problem === null

/** The last answer to an exercise of the open lab; null before there is one. */
export function answerTo(
  { answers }: { answers: ReadonlyMap<string, Answer> },
  lab: string,
  exercise: string,
): Answer | null {
  return answers.get(keyOf(lab, exercise)) ?? null
}

function keep(answer: Answer): void {
  const { lab, exercise } = answer
  answersStore.set(({ answers }) => {
    return { answers: new Map(answers).set(keyOf(lab, exercise), answer) }
  })
}

let listening: Client | null = null

function listen(): void {
  if (listening === client()) return
  listening = client()
  listening.on('judging', (progress) => {
    const answer = [...answersStore.get().answers.values()].find(({ run }) => run === progress.run)
    if (answer && isTried(answer)) keep({ ...answer, progress })
  })
  listening.on('judged', ({ run, verdict }) => {
    const answer = answerTo(answersStore.get(), verdict.lab, verdict.exercise)
    // Main's word may come before its answer that names the work.
    if (answer && isTried(answer) && (answer.run ?? run) === run) keep({ ...answer, verdict })
  })
}

/** Tries the reader's files as they are on the screen, on a few seeds or on so many. */
export async function tryAnswer(exercise: string, seeds?: number): Promise<void> {
  const { id: lab, edits: code } = labStore.get()
  if (lab === null) return
  listen()
  void flushEdits()
  const asked: Answer = {
    lab,
    exercise,
    code,
    run: null,
    progress: null,
    verdict: null,
    problem: null,
  }
  keep(asked)
  const current = () => answerTo(answersStore.get(), lab, exercise)
  try {
    const { run } = await client().judgeExercise({
      ...{ lab, exercise, code: { ...code } },
      ...(seeds === undefined ? {} : { seeds }),
    })
    const answer = current()
    if (answer?.code === code && answer.run === null) keep({ ...answer, run })
    else void client().stopRun({ run })
  } catch (error) {
    if (current() === asked) keep({ ...asked, problem: failureOf(error).message })
  }
}

/** Ends the trial; there is no verdict then. */
export function stopTrying({ lab, exercise, run }: Answer): void {
  answersStore.set(({ answers }) => {
    const others = new Map(answers)
    others.delete(keyOf(lab, exercise))
    return { answers: others }
  })
  if (run !== null)
    void client()
      .stopRun({ run })
      .catch(() => {})
}

/** The run that speaks against an answer, as it was made. */
export function failedRun({ lab, exercise, code, verdict }: Answer): Params<'startRun'> | null {
  if (!verdict?.failed) return null
  const { scenario, seed, knobs, faults, withoutScenarioFaults } = verdict.failed
  return {
    ...{ lab, exercise, variant: mine, base: verdict.variant, code: { ...code } },
    ...{ scenario, seed, knobs: { ...knobs }, faults: [...faults], history: true },
    ...(withoutScenarioFaults ? { withoutScenarioFaults } : {}),
  }
}

/** Makes that run again and goes to where it fails. */
export function showFailure(answer: Answer): void {
  const run = failedRun(answer)
  if (run) showRun(run, answer.verdict?.failed?.event ?? 0)
}
