import { useMemo, useState } from 'react'
import type { ChallengeSpec } from '../../../app/challenge/challenge-types.ts'
import { analyzeSystem } from '../../../app/challenge/design-workspace.ts'
import type { SystemPart } from '../../../app/challenge/edit-system.ts'
import { systemFile } from '../../../app/challenge/parse-system.ts'
import { isCheckViolated } from '../../../app/protocol/run-types.ts'
import { formatTime } from '../../../app/trace/text/format-value.ts'
import { useElementSize } from '../../base/controls/use-element-size.ts'
import { t } from '../../base/i18n/translate.ts'
import { getDesignFiles } from '../../base/store/design-files.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { DesignDiagram } from './diagram/DesignDiagram.tsx'
import { buildDesignGraph, type Design } from './diagram/design-graph.ts'
import { DesignRun } from './diagram/design-run.ts'
import { historyHeightPx, LatencyHistory } from './diagram/LatencyHistory.tsx'
import { hasDetailLine, layOutDiagram } from './diagram/lay-out-diagram.ts'

/** The height of the caption and the legend together. */
const textHeightPx = 56

/** Returns the displayed run if it belongs to the open challenge and has ended. */
export function useDesignRun(): DesignRun | null {
  const contents = useStore(labStore, (lab) => lab.contents)
  const indexes = useRun((run) => run.indexes)
  const series = useRun((run) => run.series)
  const request = useRun((run) => run.runRequest)
  const result = useRun(({ result, rows, reader }) => (rows === reader.count ? result : null))
  return useMemo(() => {
    if (!contents?.challenge || !result || request?.lab !== contents.summary.id) return null
    const { spec } = contents.challenge
    const files = getDesignFiles(contents, request.code ?? {})
    const { resolved } = analyzeSystem(files[systemFile]!, spec)
    // The scenarios of a trial that loses a zone end in the letter of that zone.
    const trial = spec.trials[request.scenario] ?? spec.trials[request.scenario.slice(0, -2)]
    return resolved && trial ? new DesignRun(indexes, { series, result }, resolved, trial) : null
  }, [contents, indexes, series, request, result])
}

/** Shows the diagram of the open design at the playhead, with a caption and a legend. */
export function DesignFigure(props: {
  design: Design
  spec: ChallengeSpec
  run: DesignRun | null
  selected: SystemPart | null
  onSelect: ((part: SystemPart | null) => void) | undefined
}) {
  const { design, spec, run, selected, onSelect } = props
  const { ref, widthPx, heightPx } = useElementSize<HTMLElement>()
  // The bands stay while the next run is in progress, so that the boxes keep their places.
  const [calls, setCalls] = useState<DesignRun['calls']>([])
  if (run !== null && run.calls !== calls) setCalls(run.calls)
  const graph = useMemo(() => buildDesignGraph(design, spec, calls), [design, spec, calls])
  const isRunning = useRun(({ phase }) => phase === 'starting' || phase === 'running')
  const description = useStore(labStore, ({ contents }) => contents?.summary.description)
  const scenario = useRun(({ runRequest }) => runRequest?.scenario)
  const failed = useRun(({ result }) => result?.checks.find(isCheckViolated))
  const row = useRun(({ cursorRow }) => (run ? cursorRow : 0))
  const nowUs = useRun((state) => (run ? state.nowUs : 0))
  // Nothing is busy at either end of a run, so the diagram shows the means there.
  const showsMeans = useRun(({ cursorRow, rows }) => cursorRow === 0 || cursorRow >= rows)
  const diagramPx = heightPx - textHeightPx
  const hasSpareHeight = useMemo(() => {
    const { height, density } = layOutDiagram(graph, widthPx, diagramPx - historyHeightPx)
    return hasDetailLine(density) && height <= diagramPx - historyHeightPx
  }, [graph, widthPx, diagramPx])
  const showsHistory = hasSpareHeight && run !== null
  const load = run && {
    bottleneck: run.bottleneck,
    getState: (machine: string) =>
      showsMeans
        ? (run.means.find(({ name }) => name === machine) ?? {})
        : run.getState(machine, row, nowUs / 1_000),
  }
  const title = description?.scenarios.find(({ id }) => id === scenario)?.title ?? scenario
  const moment = showsMeans ? t('challenge.meanLoad') : formatTime(nowUs)
  return (
    <figure ref={ref} className="design-figure" data-pictured="lab-view">
      <figcaption>
        {run === null ? (
          <span className="cut">{isRunning ? t('challenge.running') : t('challenge.noRun')}</span>
        ) : (
          <>
            <b>
              {failed && !run.bottleneck
                ? `${t('exercise.notMet')} ${failed.name}`
                : describeBusiestMachine(run)}
            </b>
            <span className="cut num">
              {title} · {moment}
            </span>
          </>
        )}
      </figcaption>
      {widthPx > 0 && (
        <DesignDiagram
          {...{ graph, widthPx, selected, onSelect }}
          load={load ?? undefined}
          services={description?.services ?? []}
          heightPx={diagramPx - (showsHistory ? historyHeightPx : 0)}
        />
      )}
      <p className="design-legend" aria-hidden="true">
        <span>
          <i data-mark="zone">{design.machines[0]?.zones[0]}</i> {t('challenge.zone')}
        </span>
        {run !== null &&
          (['calls', 'busy', 'queue'] as const).map((mark) => (
            <span key={mark}>
              <i data-mark={mark} /> {t('challenge.legend', { mark })}
            </span>
          ))}
      </p>
      {showsHistory && <LatencyHistory run={run} widthPx={widthPx} nowMs={nowUs / 1_000} />}
    </figure>
  )
}

function describeBusiestMachine({ means: [busiest], bottleneck }: DesignRun): string {
  const values = { machine: busiest!.name, share: busiest!.utilization }
  return bottleneck
    ? t('challenge.bottleneckCaption', values)
    : t('challenge.busiestCaption', values)
}
