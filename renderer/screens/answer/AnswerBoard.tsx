import { useEffect, useMemo, useState } from 'react'
import type { DesignResult } from '../../../app/contract/challenges.ts'
import { findFirstFailure } from '../../../app/design/diagnosis/list-violations.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { BillGauge, Heading, LatencyGauge } from '../whiteboard/drawing/Heading.tsx'
import { BoardEditor } from '../whiteboard/editing/BoardEditor.tsx'
import { findOperation } from '../whiteboard/editing/board-actions.ts'
import { isOverload } from '../whiteboard/model/classify-failure.ts'
import { joinUnits } from '../whiteboard/model/describe-parts.ts'
import { analyzeBoard } from '../whiteboard/model/design.ts'
import { resetView, viewStore } from '../whiteboard/model/view-store.ts'
import { FailureHistory } from '../whiteboard/result/FailureHistory.tsx'
import { type AnswerMaterial, runBoard, useReading } from './answer-store.ts'
import type { AnswerFigure } from './choose-figure.ts'
import { editCopy } from './edit-copy.ts'

function describeVerdict(result: DesignResult): string {
  if (result.error) return result.error.message
  if (result.passed) return t('workedAnswer.passed', { stage: result.stage })
  // A history tells what the further sentences of a reason say.
  const sentences = findFirstFailure(result)?.reason?.split(/(?<=\.) (?=[A-Z])/) ?? []
  const reason = sentences.slice(0, result.failure ? 1 : 2).join(' ')
  return t('workedAnswer.failed', { reason: joinUnits(reason) })
}

/** Draws a named board and, once it has run, its verdict and its measurements. */
export function AnswerBoard(props: {
  material: AnswerMaterial
  figure: Extract<AnswerFigure, { kind: 'board' }>
}) {
  const { material, figure } = props
  const { challenge, kit, boards } = material
  const { name, stage, trials, board } = boards.find((item) => item.name === figure.name)!
  const design = useMemo(() => analyzeBoard(kit, board, stage), [kit, board, stage])
  const run = useReading(challenge).runs[name]
  const { result, problem } = run ?? {}
  const { failure, measurements } = result ?? {}
  const isRunning = run !== undefined && !result && !problem
  const [prefersHistory, setPrefersHistory] = useState<boolean>()
  const hasHistory = result && failure && failure.story.rows.length > 0
  const showsHistory = hasHistory && (prefersHistory ?? figure.isPredicted)
  useEffect(() => () => resetView(), [])
  useEffect(() => {
    const operation =
      failure?.operation ??
      findOperation(design, measurements?.exhausted?.step, measurements) ??
      measurements?.operations.find(({ failedShare }) => failedShare > 0)?.method
    if (operation) viewStore.set({ operation })
  }, [design, failure, measurements])
  const { title, budget } = kit.spec.stages[stage - 1]!
  const shownTrials = measurements ? [measurements.trial] : trials
  const scenarios = shownTrials.map((id) => kit.spec.trials[id]!.title).join(' · ')
  const status = t(isRunning ? 'workedAnswer.running' : 'workedAnswer.notRun')
  return (
    <section
      className="board"
      aria-label={t('challenge.architecture')}
      data-pane="run"
      data-verdict={result && (result.passed ? 'passed' : 'failed')}
      data-run={result?.designHash}
    >
      <div className="board-view">
        <Heading
          kind={figure.choice?.replaceAll('`', '') ?? t('challenge.stageTitle', { stage, title })}
          context={scenarios}
          caption={problem ?? (result ? describeVerdict(result) : status)}
          isBusy={isRunning}
        >
          {measurements && !failure && (
            <LatencyGauge p99Ms={measurements.p99Ms} limitMs={measurements.limitMs} />
          )}
          <BillGauge bill={design.bill} budget={budget} />
        </Heading>
        {showsHistory ? (
          <FailureHistory
            verdict={{ result, design, isCurrent: false }}
            failure={failure}
            isDetailed={false}
          />
        ) : (
          <BoardEditor
            design={design}
            readings={measurements ?? null}
            calls={measurements?.links}
            isEditable={false}
            failure={result && isOverload(result) ? undefined : failure}
            hidesRates={result && !result.passed && !isOverload(result)}
            causes={failure?.isConclusive ? failure.places : undefined}
          />
        )}
      </div>
      <footer className="worked-actions">
        <small className="grow">{t('board.scale')}</small>
        {!result && (
          <Button icon="play" disabled={isRunning} onClick={() => runBoard(challenge, name)}>
            {t('workedAnswer.run')}
          </Button>
        )}
        {hasHistory && (
          <Button
            icon={showsHistory ? 'map' : 'trace'}
            onClick={() => setPrefersHistory(!showsHistory)}
          >
            {t(showsHistory ? 'board.showMachines' : 'story.show')}
          </Button>
        )}
        <Button
          weight="quiet"
          icon="pencil"
          tooltip={t('workedAnswer.editHelp')}
          onClick={() => editCopy(material, board, stage).catch(showError)}
        >
          {t('workedAnswer.edit')}
        </Button>
      </footer>
    </section>
  )
}
