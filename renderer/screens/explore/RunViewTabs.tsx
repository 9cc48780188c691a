import type { ReactNode } from 'react'
import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { type TabItem, Tabs } from '../../base/controls/Tabs.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import {
  getActiveRunView,
  panesStore,
  type RunView,
  showRunView,
} from '../../base/store/visible-panes.ts'
import { useStore } from '../../create-store.ts'
import { CodeToolbar } from '../../panes/editor/CodeToolbar.tsx'
import { RestoreLayoutButton } from '../../panes/editor/RestoreLayoutButton.tsx'
import { isFileCompared } from '../../panes/editor/variant-comparison.ts'
import { ExportChartMenu, ExportViewMenu } from '../../panes/export/ExportMenu.tsx'
import { getViewDisplayName } from '../../panes/export/exportable-views.ts'
import { CheckResultSummary, RunChecksPane } from '../../panes/instruments/checks/Checks.tsx'
import { DataPane, SqlConsoleToggle } from '../../panes/instruments/data/DataPane.tsx'
import { RunLogPane } from '../../panes/instruments/log/Log.tsx'
import { TraceView } from '../../panes/trace/TraceView.tsx'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { draftCardFromFailure } from '../study/custom-cards.ts'
import { CodeAndResult } from './CodeAndResult.tsx'
import { InteractiveMap } from './InteractiveMap.tsx'
import { MapOrFigure } from './MapOrFigure.tsx'
import { SpoilerPlaceholder } from './SpoilerPlaceholder.tsx'

// These views depend on libraries as large as the rest of the bundle, so they load on first use.
const Charts = createLazyComponent(
  async () => (await import('../../panes/instruments/charts/Charts.tsx')).RunChartsPane,
)
const Compare = createLazyComponent(
  async () => (await import('../../panes/compare/RunComparisonPane.tsx')).RunComparisonPane,
)

/** Rarely used views, which the Tools menu opens when there are many tabs. */
const overflowViews: readonly RunView[] = ['log', 'compare']
const maxTabs = 6

/** Shows several views as tabs. The most recently selected one is active. */
export function RunViewTabs({ ids }: { ids: readonly RunView[] }) {
  const view = useStore(panesStore, ({ recent }) => getActiveRunView(recent, ids))
  const isComparing = useStore(labStore, isFileCompared) && view === 'code'
  const isChallenge = useStore(labStore, ({ contents }) => contents?.challenge !== undefined)
  // If other views are visible, a menu replaces the row of files.
  const hasFileTabs =
    useStore(panesStore, ({ isCodeMaximized }) => isCodeMaximized) || ids.length === 1
  const hidden =
    ids.length > maxTabs ? ids.filter((id) => overflowViews.includes(id) && id !== view) : []
  const items = ids
    // The comparison's variant selectors need the space of the other tabs.
    .filter((id) => (isComparing ? id === 'code' : !hidden.includes(id)))
    .map(
      (id): TabItem => ({
        id,
        label: id === 'map' && isChallenge ? t('challenge.design') : getViewDisplayName(id),
        // The editor stays mounted to preserve its position and undo history.
        keep: id === 'code',
        badge: id === 'checks' && <FailedCheckCount />,
      }),
    )
  return (
    <Tabs
      label={ids.includes('code') && ids.length > 1 ? t('stage.codeAndRun') : t('stage.runViews')}
      items={items}
      value={view}
      onChange={(id) => showRunView(id as RunView)}
      tools={
        !(view === 'map' && isChallenge) && <RunViewTools view={view} hasFileTabs={hasFileTabs} />
      }
    >
      {(id) =>
        id === 'code' ? (
          <div className="pictured" data-pictured="code">
            <CodeAndResult hasFileTabs={hasFileTabs} isVisible={view === 'code'} />
          </div>
        ) : (
          <RunViewContent id={id as RunView} />
        )
      }
    </Tabs>
  )
}

/** This is a separate component so that starting a run does not rerender all tabs and panes. */
function FailedCheckCount() {
  const count = useRun((run) => run.result?.checks.filter(isCheckViolated).length ?? 0)
  return count > 0 && <span className="failed-count num">{count}</span>
}

export function RunViewTools({
  view,
  hasFileTabs = true,
}: {
  view: RunView
  hasFileTabs?: boolean
}) {
  if (view === 'code') return <CodeToolbar hasFileMenu={!hasFileTabs} />
  return (
    <>
      {view === 'tables' && <SqlConsoleToggle />}
      <ExportViewMenu view={view} />
      <RestoreLayoutButton />
    </>
  )
}

/** Shows a single view with a heading instead of tabs. */
export function RunViewWithHeading({ id, tools }: { id: RunView; tools?: ReactNode }) {
  return (
    <div className="col">
      <div className="tabbar">
        <h2 className="pane-title">{getViewDisplayName(id)}</h2>
        <span className="grow" />
        {id === 'checks' && <CheckResultSummary />}
        {tools}
        <ExportViewMenu view={id} />
      </div>
      <div className="rest">
        <RunViewContent id={id} />
      </div>
    </div>
  )
}

export function RunViewContent({ id }: { id: RunView }) {
  const isCovered = useRun(({ cover }) => cover !== null)
  return (
    <div className="pictured" data-pictured={id}>
      {isCovered && (id === 'checks' || id === 'compare') ? (
        <SpoilerPlaceholder />
      ) : (
        <ViewContent id={id} />
      )}
    </div>
  )
}

function ViewContent({ id }: { id: RunView }) {
  switch (id) {
    case 'map':
      return (
        <MapOrFigure>
          <InteractiveMap />
        </MapOrFigure>
      )
    case 'charts':
      return <Charts SaveMenu={ExportChartMenu} />
    case 'trace':
      return <TraceView />
    case 'log':
      return <RunLogPane />
    case 'compare':
      return <Compare />
    case 'tables':
      return <DataPane />
    case 'checks':
      return <RunChecksPane onMakeCard={draftCardFromFailure} />
  }
}
