/** Loads a guide with the learner's answers, and saves each change. */

import { useEffect, useMemo, useState } from 'react'
import { gradeQuestion } from '../../../app/content/guide/grade-question.ts'
import { type Guide, parseGuide } from '../../../app/content/guide/parse-guide.ts'
import type { Question } from '../../../app/content/guide/question-types.ts'
import { formatAttempts, hashVersion } from '../../../app/contract/compared-texts.ts'
import type { GuideAnswer, GuideRecord } from '../../../app/contract/guides.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { readAfterChanges } from '../../base/store/held-saves.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { useWorkVersion } from '../../base/store/watch-saved-work.ts'

type AnswerChange = Partial<Pick<GuideAnswer, 'attempts' | 'isSkipped' | 'previous'>>

export interface GuideSession {
  readonly guide: Guide
  /** The answers by question ID. */
  readonly answers: ReadonlyMap<string, GuideAnswer>
  /** The reading position at the time of loading. */
  readonly position: { readonly question: string; readonly block: number } | undefined
  saveAnswer(question: Question, change: AnswerChange): void
}

/** `base` is the stored answer that the record replaces. */
export async function saveGuideRecord(record: GuideRecord, base?: GuideAnswer): Promise<void> {
  const baseHash = hashVersion(formatAttempts(base))
  try {
    const summary = await getRpcClient().saveGuideRecord({ record, baseHash })
    catalogueStore.set(({ catalogue }) => {
      const guides = catalogue?.guides?.map((other) => (other.id === summary.id ? summary : other))
      return catalogue ? { catalogue: { ...catalogue, guides } } : {}
    })
  } catch (error) {
    showError(error)
  }
}

/** Returns the change that reopens a question and remembers its last complete answer. */
export function clearAnswer(question: Question, answer: GuideAnswer | undefined): AnswerChange {
  const { isComplete } = gradeQuestion(question, answer?.attempts)
  return { attempts: [], ...(isComplete && { previous: answer?.attempts }) }
}

/**
 * Returns null while the guide loads, or the message of an error. The question `reopened` starts
 * without its answer. To show another guide, give the component a new key.
 */
export function useGuideSession(id: string, reopened?: string): GuideSession | string | null {
  const [loaded, setLoaded] = useState<Omit<GuideSession, 'saveAnswer'> | string | null>(null)
  /** The question whose stored answer is hidden until the learner answers it again. */
  const [hidden, setHidden] = useState(reopened)
  useEffect(() => setHidden(reopened), [reopened])
  const version = useWorkVersion('guides')
  useEffect(() => {
    const read = () => getRpcClient().openGuide({ guide: id })
    readAfterChanges('guides', read, ({ markdown, records }) => {
      const stored = records.filter((record) => record.kind === 'answer')
      const answers = new Map(stored.map((answer) => [answer.question, answer]))
      const position = records.findLast((record) => record.kind === 'position')
      const fresh = { guide: parseGuide(id, markdown), answers, position }
      setLoaded((shown) => (typeof shown === 'object' && shown ? { ...shown, answers } : fresh))
    }).catch((error: Error) => setLoaded((shown) => shown ?? error.message))
  }, [id, version])
  const session = useMemo(() => {
    if (loaded === null || typeof loaded === 'string') return loaded
    const question = loaded.guide.questions.find((other) => other.id === hidden)
    const answer = question && loaded.answers.get(question.id)
    if (!question || !answer) return loaded
    const cleared = { ...answer, ...clearAnswer(question, answer) }
    return { ...loaded, answers: new Map(loaded.answers).set(question.id, cleared) }
  }, [loaded, hidden])
  if (session === null || typeof session === 'string') return session
  const stored = (loaded as typeof session).answers
  const saveAnswer: GuideSession['saveAnswer'] = ({ id: question }, change) => {
    const answer: GuideAnswer = {
      kind: 'answer',
      guide: id,
      question,
      attempts: [],
      ...session.answers.get(question),
      ...change,
      at: new Date().toISOString(),
    }
    if (question === hidden) setHidden(undefined)
    setLoaded({ ...session, answers: new Map(stored).set(question, answer) })
    void saveGuideRecord(answer, stored.get(question))
  }
  return { ...session, saveAnswer }
}
