/** What the reader said to a lesson's questions: of this window, and of those before it. */
import type { LessonAnswer } from '../../app/contract/study.ts'
import type { Question } from '../../app/note/parse-blocks.ts'
import { wordsOf } from '../../app/note/questions.ts'
import { createStore } from '../create-store.ts'
import { client, tellFailure } from '../store/client.ts'
import { labStore } from '../store/lab.ts'

/** What was said, and what the run said to it. Answers are called by their words. */
export interface Said {
  readonly chosen: string
  /** Null while the run is being made, and where it did not come to its end. */
  readonly verdict: {
    /** Answers that came true: one, or the run went another way. */
    readonly right: readonly string[]
    /** Of a run that is not the note's own; else empty. */
    readonly difference: string
    /** What shows it, in the words of the check; else empty. */
    readonly because: string
  } | null
}

/** By question: the answer, or that the reader went on without one. */
export const saidStore = createStore<{
  said: ReadonlyMap<string, Said | 'passed'>
  /** The question that was answered last: the run may still be playing on to its decision. */
  last: string | null
}>({ said: new Map(), last: null })

/** A question's name among those of all labs. */
export function questionKey(lab: string, question: Question): string {
  return `${lab} ${wordsOf(question)}`
}

/** Keeps what was said; null asks again. */
export function say(lab: string, question: Question, answer: Said | 'passed' | null): void {
  const key = questionKey(lab, question)
  saidStore.set(({ said }) => {
    const others = [...said].filter(([other]) => other !== key)
    return { said: new Map(answer === null ? others : [...others, [key, answer]]), last: key }
  })
  const kept = { lab, question: wordsOf(question), answer: answer && keptFrom(answer) }
  client().saveAnswer(kept).catch(tellFailure)
}

/** Whether nothing has been said to it yet. */
export function isOpen(lab: string, question: Question): boolean {
  return !saidStore.get().said.has(questionKey(lab, question))
}

/** Has what was said to a lab's questions at hand as soon as the lab is; call once. */
export function recallAnswers(): void {
  let known: string | null = null
  labStore.subscribe(() => {
    const { contents } = labStore.get()
    if (contents === null || contents.summary.id === known) return
    known = contents.summary.id
    const before = Object.entries(contents.answers)
    const kept = before.map(([words, answer]) => [`${known} ${words}`, saidFrom(answer)] as const)
    // Of this window more is known.
    saidStore.set(({ said }) => ({ said: new Map([...kept, ...said]) }))
  })
}

function keptFrom(answer: Said | 'passed'): LessonAnswer {
  if (answer === 'passed') return { said: null, shown: null }
  const { chosen, verdict } = answer
  // What a run of the reader's own showed is not what the note speaks of.
  const isShown = verdict?.difference === '' && verdict.right.length === 1
  return { said: chosen, shown: isShown ? verdict.right[0]! : null }
}

function saidFrom({ said, shown }: LessonAnswer): Said | 'passed' {
  if (said === null) return 'passed'
  const verdict = shown === null ? null : { right: [shown], difference: '', because: '' }
  return { chosen: said, verdict }
}
