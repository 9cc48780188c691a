import { useMemo } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import { resolveSystem } from '../../../app/design/challenge/resolve-system.ts'
import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { Button } from '../../base/controls/Button.tsx'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { t } from '../../base/i18n/translate.ts'
import { getDesignFiles } from '../../base/store/design-files.ts'
import { ExportViewMenu } from '../../panes/export/ExportMenu.tsx'
import { playFigure } from '../../panes/figure/figure-playback.ts'
import { createSteadyPace } from '../../panes/figure/pace.ts'
import { chooseFailure, useChosenFailure } from '../../panes/story/chosen-failure.ts'
import { CheckStory } from '../../panes/story/RunStory.tsx'
import { useRun, useRunStore } from '../../workspace/current-run/use-run.ts'
import { Drawing } from './drawing/Drawing.tsx'
import { Heading } from './drawing/Heading.tsx'
import { describeReadings } from './model/describe-readings.ts'
import { analyzeCode } from './model/design.ts'
import { buildDesignGraph } from './model/design-graph.ts'
import { DesignRun } from './model/design-run.ts'
import './whiteboard.css'

/** Draws the displayed run at the playhead, on the design that ran rather than the current one. */
export function RunDrawing({ contents }: { contents: LabContents }) {
  const runStore = useRunStore()
  const { indexes, series, runRequest, result, rows, reader, cursorRow, nowUs, phase } = useRun(
    (run) => run,
  )
  const isRecording = useRun((run) => run.recording !== undefined)
  const chosen = useChosenFailure()
  const hasEnded = rows === reader.count
  const shown = useMemo(() => {
    if (!hasEnded || !result || runRequest?.lab !== contents.summary.id) return null
    if (isRecording && series.length === 0) return null
    const design = analyzeCode(
      contents.challenge!.spec,
      getDesignFiles(contents, runRequest.code ?? {}),
    )
    if (design.problem) return null
    const run = new DesignRun(
      indexes,
      { series, result },
      resolveSystem(design.system, design.spec),
    )
    return { design, run, graph: buildDesignGraph(design, run.calls) }
  }, [contents, indexes, series, runRequest, result, hasEnded, isRecording])
  if (shown === null && isRecording)
    return chosen ? (
      <div className="scroll story-pane">
        <CheckStory check={chosen} />
      </div>
    ) : (
      <EmptyState>{t('replay.notRecorded')}</EmptyState>
    )
  if (shown === null)
    return (
      <EmptyState>
        {t(phase === 'starting' || phase === 'running' ? 'challenge.running' : 'challenge.noRun')}
      </EmptyState>
    )
  const { design, run, graph } = shown
  const failed = result?.checks.find(isCheckViolated)
  // Nothing is busy at either end of a run, so the drawing shows the means there.
  const showsMeans = cursorRow === 0 || cursorRow >= rows
  const readings = run.read(showsMeans ? null : { row: cursorRow, nowMs: nowUs / 1000 })
  return (
    <section className="board" aria-label={t('challenge.architecture')}>
      {chosen ? (
        <div className="scroll story-pane">
          <CheckStory check={chosen} />
        </div>
      ) : (
        <div className="board-view" data-pictured="lab-view">
          <Heading
            kind={showsMeans ? t('challenge.meanLoad') : formatTime(nowUs)}
            context={t('board.meanRates')}
            caption={failed ? `${t('exercise.notMet')} ${failed.name}` : describeReadings(readings)}
          />
          <Drawing scene={{ design, readings, lit: new Set() }} graph={graph} />
        </div>
      )}
      <div className="board-note">
        <Button
          weight="quiet"
          icon="play"
          onClick={() => playFigure(runStore, () => createSteadyPace(run.period), run.period)}
        >
          {t('challenge.playTrial')}
        </Button>
        {failed && (
          <Button weight="quiet" onClick={() => chooseFailure(chosen ? null : failed.name)}>
            {t(chosen ? 'story.showDiagram' : 'story.show')}
          </Button>
        )}
        <ExportViewMenu view="lab-view" />
      </div>
    </section>
  )
}
