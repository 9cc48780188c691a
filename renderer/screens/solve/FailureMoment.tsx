import { type ReactNode, useEffect, useRef } from 'react'
import { chooseView } from '../../../app/analysis/story/choose-view.ts'
import type { ReportedFailure } from '../../../app/simulation/judging/exercise/exercise-report.ts'
import { Button } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showLabLayout } from '../../base/store/lab-layout.ts'
import { showWindowView } from '../../base/store/window-view.ts'
import { FigurePane } from '../../panes/figure/FigurePane.tsx'
import { cueFigure } from '../../panes/figure/figure-cue.ts'
import { TraceView } from '../../panes/trace/TraceView.tsx'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { type GradingAttempt, startFailedRun } from './grading-store.ts'

/** Repeats the failed run, and shows its failure in the figure. */
export function FailureMoment(props: {
  attempt: GradingAttempt
  failure: ReportedFailure
  onClose: () => void
}) {
  const { attempt, failure, onClose } = props
  useEffect(() => {
    const spec = startFailedRun(attempt)
    const show = () => {
      const { spec: displayed, phase, rows, reader, views } = runStore.state
      if (displayed !== spec || phase === 'starting' || phase === 'running') return
      if (rows < reader.count) return
      unsubscribe()
      const row = Math.min(failure.event || rows, rows)
      const view = failure.story && chooseView({ ...failure.story, event: row }, views)
      runStore.seek(row)
      cueFigure({ title: view?.title ?? null, part: null, row: view?.event ?? row, plays: false })
    }
    const unsubscribe = runStore.subscribe(show)
    show()
    return unsubscribe
  }, [attempt, failure.event, failure.story])
  return (
    <RunCover onClose={onClose}>
      <div className="rest">
        <FigurePane />
      </div>
      <p className="solve-moment-text">
        <Icon name="cross" />
        <span>
          <CodeText text={failure.observed} />
        </span>
      </p>
    </RunCover>
  )
}

export function FailureTrace({ onClose }: { onClose: () => void }) {
  return (
    <RunCover onClose={onClose}>
      <div className="rest">
        <TraceView />
      </div>
    </RunCover>
  )
}

/** Covers the editor with a view of the run. */
export function RunCover(props: {
  label?: string
  tools?: ReactNode
  onClose: () => void
  children: ReactNode
}) {
  const { label = t('exercise.failingRun'), tools, onClose, children } = props
  const back = useRef<HTMLButtonElement>(null)
  useEffect(() => back.current?.focus(), [])
  const explore = () => {
    showLabLayout('explore')
    showWindowView('run')
  }
  return (
    <section
      className="solve-moment col"
      aria-label={label}
      data-pane="run"
      onKeyDown={({ key, currentTarget, target }) => {
        // The events of a menu also bubble through its portal.
        if (key === 'Escape' && currentTarget.contains(target as Node)) onClose()
      }}
    >
      <div className="solve-toolbar">
        <Button ref={back} weight="quiet" icon="left" onClick={onClose}>
          {t('exercise.backToCode')}
        </Button>
        {tools ?? <span className="grow" />}
        <Button onClick={explore}>{t('exercise.openInExplore')}</Button>
      </div>
      {children}
    </section>
  )
}
