import { type MouseEvent, useMemo, useRef } from 'react'
import type { LabContents } from '../../app/contract/api.ts'
import type { Question } from '../../app/note/parse-blocks.ts'
import { plainText } from '../../app/note/parse-inline.ts'
import { trueAnswers } from '../../app/note/questions.ts'
import { type MeantRun, runInWords } from '../../app/note/resolve-run.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { keysOf } from '../commands/command-registry.ts'
import { Button } from '../controls/Button.tsx'
import { Icon } from '../controls/Icon.tsx'
import { useStore } from '../create-store.ts'
import { followingStore } from '../current-run/follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { besideRuns } from '../run-history/background-runs.ts'
import { differenceOf, isAsMeant } from './current-run.ts'
import { Prose, type ProseWorld, Quotation, Text } from './Prose.tsx'
import { questionKey, type Said, saidStore, say } from './quiz-answers.ts'
import { askAgain, goOn, readingStore } from './reading-position.ts'
import { checkMeant, decide, withRunOfAnswer } from './seek-to-moment.ts'
import { decidingRun } from './spoilers.ts'

interface Props {
  readonly question: Question
  readonly contents: LabContents
  readonly world: ProseWorld
}

/** A prediction: the reader chooses an answer, and the run decides which one is right. */
export function QuestionBox({ question, contents, world }: Props) {
  const { description } = contents.summary
  const meant = useMemo(() => decidingRun(question, description), [question, description])
  if (meant === null || description === null) return <Quotation question={question} world={world} />
  return <Asked {...{ question, world, meant }} lab={description} />
}

type AskedProps = Omit<Props, 'contents'> & { meant: MeantRun; lab: LabDescription }

function Asked({ question, world, meant, lab }: AskedProps) {
  const key = questionKey(lab.id, question)
  const answer = useStore(saidStore, (state) => state.said.get(key))
  const said = answer === 'passed' ? undefined : answer
  const isDeciding = useIsDeciding([key])
  const box = useRef<HTMLElement>(null)
  const choose = (chosen: string) => {
    if (isDeciding) return
    say(lab.id, question, { chosen, verdict: null })
    followingStore.set({ isLeading: true })
    void answerBy(question, chosen, meant, lab)
    // The buttons go, and with them the focus.
    box.current?.focus({ preventScroll: true })
  }
  const isJudged = said?.verdict && !isDeciding
  return (
    <section
      ref={box}
      tabIndex={-1}
      className={isJudged ? 'question judged' : 'question'}
      aria-label={t('note.whatDoYouExpect')}
      data-moment={world.moments.get(question as Question & { kind: 'question' })}
    >
      {answer === undefined || isDeciding ? (
        <b className="question-head">{t('note.beforeYouReadOn')}</b>
      ) : null}
      <Prose blocks={question.asked} world={{ ...world, moments: new Map() }} />
      <div className="answers">
        {isJudged ? (
          <Judged question={question} said={said} world={world} />
        ) : (
          <ol>
            {question.answers.map(({ inside }, index) => (
              <li key={index}>
                {/* What is a link would give itself away. */}
                <button
                  type="button"
                  aria-pressed={said?.chosen === plainText(inside)}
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
          <p role="status">{isDeciding ? t('note.theRunDecides') : becomesOf(answer, meant)}</p>
          {!isDeciding && <OtherWay question={question} isOpen={answer === undefined} />}
        </footer>
      </div>
    </section>
  )
}

/** The way on without an answer, and back to the question. Both take the focus with them. */
function OtherWay({ question, isOpen }: { question: Question; isOpen: boolean }) {
  const go = ({ currentTarget }: MouseEvent) => {
    const box = currentTarget.closest<HTMLElement>('.question')
    if (isOpen) goOn(question)
    else askAgain(question)
    const next = isOpen ? box?.nextElementSibling : box
    if (next instanceof HTMLElement) next.focus({ preventScroll: true })
  }
  return (
    <Button weight="quiet" onClick={go}>
      {isOpen ? t('note.readOnWithoutAn') : t('note.askMeAgain')}
      {isOpen && <kbd>{keysOf('uncover')}</kbd>}
    </Button>
  )
}

/** The run that decides one of these questions is being made, or plays on. */
export function useIsDeciding(keys: readonly string[]): boolean {
  const isLast = useStore(saidStore, ({ last }) => last !== null && keys.includes(last))
  // Reading on has other runs made, long after the answer.
  const isJudged = useStore(saidStore, ({ last, said }) => {
    const answer = last === null ? undefined : said.get(last)
    return answer === 'passed' || (answer !== undefined && answer.verdict !== null)
  })
  const isMade = useStore(
    besideRuns.store,
    ({ phase }) => phase === 'starting' || phase === 'running',
  )
  const isPlaying = useRun(({ cover }) => cover?.isLifting === true)
  return isLast && ((isMade && !isJudged) || isPlaying)
}

/** Makes the run if need be, and lets it decide. */
async function answerBy(
  question: Question,
  chosen: string,
  meant: MeantRun,
  lab: LabDescription,
): Promise<void> {
  await withRunOfAnswer(meant, lab, (run) => {
    const difference = isAsMeant(run, meant) ? '' : differenceOf(run, meant)
    const right = trueAnswers(question, lab, run).map((index) => question.answers[index]!)
    const answer = right.length === 1 ? right[0]!.at : null
    const because = (answer && checkMeant(answer, run, lab)?.witness?.because) ?? ''
    const words = right.map(({ inside }) => plainText(inside))
    say(lab.id, question, { chosen, verdict: { right: words, difference, because } })
    const moment = readingStore.get().moments.find((one) => one.question === question)
    if (answer === null || moment === undefined) runStore.uncover()
    else decide(moment, answer, run, lab)
  })
}

/** What was said, and what came true instead; that one leads to where it does. */
function Judged({ question, said, world }: Omit<Props, 'contents'> & { said: Said }) {
  const { chosen, verdict } = said
  const right = question.answers.filter(({ inside }) => verdict?.right.includes(plainText(inside)))
  const own = right.find(({ inside }) => plainText(inside) === chosen)
  return (
    <>
      <p className={own ? 'right' : 'wrong'}>
        <b>{t('note.youSaid')}</b> {own ? <Text inside={own.inside} world={world} /> : chosen}
        <Icon name={own ? 'check' : 'cross'} size={14} />
      </p>
      {right
        .filter((answer) => answer !== own)
        .map(({ inside }, index) => (
          <p key={index} className="right">
            <b>{t('note.whatHappened')}</b> <Text inside={inside} world={world} />
          </p>
        ))}
    </>
  )
}

/** What an answer does, or what has become of it. */
function becomesOf(answer: Said | 'passed' | undefined, meant: MeantRun): string {
  if (answer === undefined) return t('note.chooseTheRunDecides')
  if (answer === 'passed') return t('note.youHaveReadOn')
  if (answer.verdict === null) return t('note.noRunHasDecided')
  const { chosen, verdict } = answer
  const { right, difference, because } = verdict
  const which = difference === '' ? runInWords(meant) : t('note.thisRunWith', { difference })
  if (right.length !== 1) return t('note.hereWentAnotherWay', { which })
  const shown = because === '' ? which : `${because.replace(/\.$/, '')} (${which})`
  return right.includes(chosen)
    ? t('note.soItIs', { shown })
    : t('note.theRunShowsSomething', { shown })
}
