import { type MouseEvent, useMemo, useRef } from 'react'
import type { LabContents } from '../../app/contract/api.ts'
import type { Question } from '../../app/note/parse-blocks.ts'
import { plainText } from '../../app/note/parse-inline.ts'
import { trueAnswers } from '../../app/note/questions.ts'
import { type ResolvedRun, runInWords } from '../../app/note/resolve-run.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { formatShortcut } from '../commands/command-registry.ts'
import { Button } from '../controls/Button.tsx'
import { Icon } from '../controls/Icon.tsx'
import { useStore } from '../create-store.ts'
import { followingStore } from '../current-run/follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { besideRuns } from '../run-history/background-runs.ts'
import { differenceOf, isAsMeant } from './current-run.ts'
import { type LessonContext, Prose, Quotation, Text } from './Prose.tsx'
import { questionKey, type Said, saidStore, say } from './quiz-answers.ts'
import { askAgain, goOn, readingPositionStore } from './reading-position.ts'
import { checkMeant, decide, withRunOfAnswer } from './seek-to-moment.ts'
import { decidingRun } from './spoilers.ts'

interface Props {
  readonly question: Question
  readonly contents: LabContents
  readonly world: LessonContext
}

/**
 * A prediction question. The user chooses an answer, and a run determines which answer is correct.
 */
export function QuestionBox({ question, contents, world }: Props) {
  const { description } = contents.summary
  const target = useMemo(() => decidingRun(question, description), [question, description])
  if (target === null || description === null)
    return <Quotation question={question} world={world} />
  return <InteractiveQuestion {...{ question, world, meant: target }} lab={description} />
}

type InteractiveQuestionProps = Omit<Props, 'contents'> & {
  meant: ResolvedRun
  lab: LabDescription
}

function InteractiveQuestion({ question, world, meant: target, lab }: InteractiveQuestionProps) {
  const key = questionKey(lab.id, question)
  const answer = useStore(saidStore, (state) => state.said.get(key))
  const response = answer === 'passed' ? undefined : answer
  const isDeciding = useIsDeciding([key])
  const box = useRef<HTMLElement>(null)
  const choose = (chosen: string) => {
    if (isDeciding) return
    say(lab.id, question, { chosen, verdict: null })
    followingStore.set({ isLeading: true })
    void evaluateAnswer(question, chosen, target, lab)
    // The buttons are about to be removed, which would lose the focus.
    box.current?.focus({ preventScroll: true })
  }
  const hasVerdict = response?.verdict && !isDeciding
  return (
    <section
      ref={box}
      tabIndex={-1}
      className={hasVerdict ? 'question judged' : 'question'}
      aria-label={t('note.whatDoYouExpect')}
      data-moment={world.moments.get(question as Question & { kind: 'question' })}
    >
      {answer === undefined || isDeciding ? (
        <b className="question-head">{t('note.beforeYouReadOn')}</b>
      ) : null}
      <Prose blocks={question.asked} world={{ ...world, moments: new Map() }} />
      <div className="answers">
        {hasVerdict ? (
          <AnswerResult question={question} said={response} world={world} />
        ) : (
          <ol>
            {question.answers.map(({ inside }, index) => (
              <li key={index}>
                {/* Answers are plain text, because a link would reveal the correct one. */}
                <button
                  type="button"
                  aria-pressed={response?.chosen === plainText(inside)}
                  aria-disabled={isDeciding}
                  onClick={() => choose(plainText(inside))}
                >
                  {plainText(inside)}
                </button>
              </li>
            ))}
          </ol>
        )}
        <footer>
          <p role="status">{isDeciding ? t('note.theRunDecides') : formatStatus(answer, target)}</p>
          {!isDeciding && <SkipOrRetryButton question={question} isOpen={answer === undefined} />}
        </footer>
      </div>
    </section>
  )
}

/** Skips the question or asks it again, and moves the focus accordingly. */
function SkipOrRetryButton({ question, isOpen }: { question: Question; isOpen: boolean }) {
  const handleClick = ({ currentTarget }: MouseEvent) => {
    const box = currentTarget.closest<HTMLElement>('.question')
    if (isOpen) goOn(question)
    else askAgain(question)
    const next = isOpen ? box?.nextElementSibling : box
    if (next instanceof HTMLElement) next.focus({ preventScroll: true })
  }
  return (
    <Button weight="quiet" onClick={handleClick}>
      {isOpen ? t('note.readOnWithoutAn') : t('note.askMeAgain')}
      {isOpen && <kbd>{formatShortcut('uncover')}</kbd>}
    </Button>
  )
}

/**
 * Returns true while the run that decides one of these questions is executing or playing toward the
 * result.
 */
export function useIsDeciding(keys: readonly string[]): boolean {
  const isLast = useStore(saidStore, ({ last }) => last !== null && keys.includes(last))
  // Further reading starts other runs, which must not count once the answer has a verdict.
  const hasVerdict = useStore(saidStore, ({ last, said: response }) => {
    const answer = last === null ? undefined : response.get(last)
    return answer === 'passed' || (answer !== undefined && answer.verdict !== null)
  })
  const isRunning = useStore(
    besideRuns.store,
    ({ phase }) => phase === 'starting' || phase === 'running',
  )
  const isPlaying = useRun(({ cover }) => cover?.isLifting === true)
  return isLast && ((isRunning && !hasVerdict) || isPlaying)
}

/** Executes the run if necessary and uses it to evaluate the answer. */
async function evaluateAnswer(
  question: Question,
  chosen: string,
  target: ResolvedRun,
  lab: LabDescription,
): Promise<void> {
  await withRunOfAnswer(target, lab, (run) => {
    const difference = isAsMeant(run, target) ? '' : differenceOf(run, target)
    const right = trueAnswers(question, lab, run).map((index) => question.answers[index]!)
    const answer = right.length === 1 ? right[0]!.at : null
    const because = (answer && checkMeant(answer, run, lab)?.witness?.because) ?? ''
    const rightAnswers = right.map(({ inside }) => plainText(inside))
    say(lab.id, question, { chosen, verdict: { right: rightAnswers, difference, because } })
    const moment = readingPositionStore
      .get()
      .moments.find((candidate) => candidate.question === question)
    if (answer === null || moment === undefined) runStore.uncover()
    else decide(moment, answer, run, lab)
  })
}

/** Shows the user's answer and the actual outcome, which links to its event. */
function AnswerResult({
  question,
  said: response,
  world,
}: Omit<Props, 'contents'> & { said: Said }) {
  const { chosen, verdict } = response
  const right = question.answers.filter(({ inside }) => verdict?.right.includes(plainText(inside)))
  const correctChoice = right.find(({ inside }) => plainText(inside) === chosen)
  return (
    <>
      <p className={correctChoice ? 'right' : 'wrong'}>
        <b>{t('note.youSaid')}</b>{' '}
        {correctChoice ? <Text inside={correctChoice.inside} world={world} /> : chosen}
        <Icon name={correctChoice ? 'check' : 'cross'} size={14} />
      </p>
      {right
        .filter((answer) => answer !== correctChoice)
        .map(({ inside }, index) => (
          <p key={index} className="right">
            <b>{t('note.whatHappened')}</b> <Text inside={inside} world={world} />
          </p>
        ))}
    </>
  )
}

/** Returns the status text for the state of an answer. */
function formatStatus(answer: Said | 'passed' | undefined, target: ResolvedRun): string {
  if (answer === undefined) return t('note.chooseTheRunDecides')
  if (answer === 'passed') return t('note.youHaveReadOn')
  if (answer.verdict === null) return t('note.noRunHasDecided')
  const { chosen, verdict } = answer
  const { right, difference, because } = verdict
  const runLabel = difference === '' ? runInWords(target) : t('note.thisRunWith', { difference })
  if (right.length !== 1) return t('note.hereWentAnotherWay', { which: runLabel })
  const evidence = because === '' ? runLabel : `${because.replace(/\.$/, '')} (${runLabel})`
  return right.includes(chosen)
    ? t('note.soItIs', { shown: evidence })
    : t('note.theRunShowsSomething', { shown: evidence })
}
