/** The last result of the learner's program, with its history and its output. */

import { type ReactNode, useEffect, useRef } from 'react'
import type { StarterStatus } from '../../../../app/contract/starters.ts'
import { formatTime } from '../../../../app/model/trace/text/format-value.ts'
import { toSentence } from '../../../../app/simulation/judging/exercise/exercise-task.ts'
import type { ProgramReport } from '../../../../app/simulation/judging/exercise/program-report.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { CodeText } from '../../../base/controls/CodeText.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { getRpcClient, showError } from '../../../base/store/rpc-client-and-notices.ts'
import { panesStore, showRunView } from '../../../base/store/visible-panes.ts'
import { StoryCaption, StoryDrawing } from '../../../panes/story/StoryDrawing.tsx'
import { openReplay } from '../../../workspace/replay/open-replay.ts'
import { formatFaultDescription } from '../../../workspace/run-settings/fault-descriptions.ts'
import { selectEvent } from '../../../workspace/stepping/stepping-store.ts'
import { Markdown } from '../Markdown.tsx'
import { ResultFrame } from '../ResultFrame.tsx'
import { ClosingQuestion } from '../Solution.tsx'
import type { ExerciseState } from '../use-exercise-state.ts'
import type { ProgramState } from './use-program.ts'

type Check = StarterStatus['check']

interface ResultProps<Shown extends Check> {
  readonly state: ExerciseState
  readonly program: ProgramState
  readonly check: Shown
}

export const hasStarted = ({ verdict }: ProgramReport): boolean =>
  verdict.result !== 'withheld' || verdict.cause !== 'start'

export function ProgramResult({ check, ...props }: ResultProps<Check>) {
  if (check.kind === 'finished') return <FinishedCheck {...props} check={check} />
  const title =
    check.kind === 'running'
      ? t('program.running')
      : check.kind === 'unreadable'
        ? t('program.unreadable', { file: check.file })
        : t(check.kind === 'none' ? 'program.noResult' : 'program.interrupted')
  return <ResultFrame verdict={props.state.displayed} heading={<Heading title={title} />} />
}

function Heading({ title, details }: { title: ReactNode; details?: ReactNode }) {
  return (
    <div className="grow" role="status">
      <h2>{title}</h2>
      {details && <p className="solve-conditions">{details}</p>}
    </div>
  )
}

function FinishedCheck({
  state,
  program,
  check,
}: ResultProps<Extract<Check, { kind: 'finished' }>>) {
  const { report, hasReplay } = check
  const { verdict, trials, decisiveTrial, story, omittedChecks } = report
  const { exercise, task, solution, contents } = state
  const services = contents.summary.description?.services ?? []
  async function showEvent(event: number): Promise<void> {
    await openReplay(await getRpcClient().readStarterReplay(program.key), t('program.title'))
    // A program has no lines, and its statements belong to no request.
    panesStore.set({ traceMode: 'sequence', showsWholeRun: true })
    showRunView('trace')
    if (event > 0) selectEvent(event)
  }
  // The witness is often the end of the run, so stepping starts where the failed request begins.
  const start = story?.rows.find(({ kind }) => kind === 'request' || kind === 'message')
  const stepThrough = (event = start?.event ?? 0): void => void showEvent(event).catch(showError)

  const { title, faults } = trials[decisiveTrial]!
  const conditions = [
    t('program.trial', { number: decisiveTrial + 1, total: trials.length, title }),
    ...faults.map((fault) => toSentence(formatFaultDescription(fault))),
  ]
  const checkedAt = t('program.checkedAt', { at: new Date(check.at) })
  const isAboutOneRun = verdict.result !== 'passed' && hasStarted(report)
  const details = isAboutOneRun ? [checkedAt, ...conditions] : [checkedAt]
  const heading =
    verdict.result === 'failed' ? (
      <StoryCaption
        message={verdict.failure.because}
        names={[...services, ...(story?.names ?? [])]}
      />
    ) : verdict.result === 'withheld' ? (
      <CodeText text={t('program.noVerdict', { reason: verdict.reason })} />
    ) : (
      t('exercise.allRunsPassed', { runs: trials.length })
    )
  const action = hasReplay && hasStarted(report) && (
    <Button
      weight={verdict.result === 'failed' ? 'primary' : 'plain'}
      onClick={() => stepThrough()}
    >
      {t('program.stepThrough')}
    </Button>
  )
  return (
    <ResultFrame
      verdict={state.displayed}
      heading={<Heading title={heading} details={<CodeText text={details.join(' ')} />} />}
      actions={action}
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <div className="solve-result-body" tabIndex={0}>
        {story && (
          <StoryDrawing
            story={{ ...story, message: '' }}
            services={services}
            onShowEvent={stepThrough}
            onShowCode={() => stepThrough()}
          />
        )}
        {verdict.result === 'withheld' && <Markdown text={verdict.remedy} />}
        {verdict.result === 'passed' && exercise.success && <Markdown text={exercise.success} />}
        {verdict.result === 'passed' && solution && (
          <ClosingQuestion question={task.question} answer={solution.answer} />
        )}
        {omittedChecks.length > 0 && (
          <p className="solve-conditions">
            {t('program.omitted')}{' '}
            <CodeText text={omittedChecks.map(({ name }) => toSentence(name)).join(' ')} />
          </p>
        )}
      </div>
      {/* A history needs the width more than an empty output does. */}
      {(story === null || report.output.length > 0) && (
        <Output key={check.at} lines={report.output} />
      )}
    </ResultFrame>
  )
}

/** Opens at the first crash, or else at the end. */
function Output({ lines }: { lines: ProgramReport['output'] }) {
  const ref = useRef<HTMLPreElement>(null)
  useEffect(() => {
    const element = ref.current!
    const end = element.querySelector<HTMLElement>('.program-end')
    element.scrollTop = end ? end.offsetTop - element.clientHeight / 2 : element.scrollHeight
  }, [])
  return (
    <section className="program-output" aria-label={t('program.output')}>
      <h3>{t('program.output')}</h3>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <pre ref={ref} tabIndex={0}>
        {lines.length === 0 && <span className="dim">{t('program.noOutput')}</span>}
        {lines.map(({ kind, text, atMs }, index) =>
          kind === 'end' ? (
            <span key={index} className="program-end">
              {t('program.ended', { how: text, time: formatTime(Math.round(atMs) * 1000) })}
            </span>
          ) : (
            <span key={index}>{text}</span>
          ),
        )}
      </pre>
    </section>
  )
}
