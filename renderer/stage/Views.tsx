import type { ReactNode } from 'react'
import { isViolated } from '../../app/protocol/run.ts'
import { Button } from '../controls/Button.tsx'
import { Icon } from '../controls/Icon.tsx'
import { later } from '../controls/lazy-component.tsx'
import { Menu, MenuItem } from '../controls/Menu.tsx'
import { Split } from '../controls/Split.tsx'
import { type TabItem, Tabs } from '../controls/Tabs.tsx'
import { useStore } from '../create-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { CodePane } from '../editor/CodePane.tsx'
import { CodeTools } from '../editor/CodeTools.tsx'
import { isCompared } from '../editor/compared-code.ts'
import { ChartSaveMenu, SaveMenu } from '../export/SaveMenu.tsx'
import { viewName } from '../export/views.ts'
import { t } from '../i18n/translate.ts'
import { labStore } from '../store/lab.ts'
import { frontOf, panesStore, type RunView, showRunView } from '../store/panes.ts'
import { draftCard } from '../study/own-cards.ts'
import { CheckCount, Checks } from '../viewer/checks/Checks.tsx'
import { Log } from '../viewer/log/Log.tsx'
import { SystemMap } from '../viewer/map/SystemMap.tsx'
import { Detail } from '../viewer/sequence/Detail.tsx'
import { Sequence } from '../viewer/sequence/Sequence.tsx'
import { StepTools } from '../viewer/sequence/StepFilter.tsx'
import { SqlSwitch, TablesPane } from '../viewer/tables/TablesPane.tsx'
import { Waterfall } from '../viewer/waterfall/Waterfall.tsx'
import { Covered } from './Covered.tsx'

// Their libraries weigh as much as all the rest: fetched when first looked at.
const Charts = later(async () => (await import('../viewer/charts/Charts.tsx')).Charts)
const Compare = later(async () => (await import('../compare/Compare.tsx')).Compare)

/** Views that are wanted now and then: behind More, where tabs are many. */
const rare: readonly RunView[] = ['trace', 'log', 'compare']
const mostTabs = 6

/** Views that share a place: the one that was chosen last is in front. */
export function Views({ ids }: { ids: readonly RunView[] }) {
  const view = useStore(panesStore, ({ recent }) => frontOf(recent, ids))
  const failed = useRun((run) => run.result?.checks.filter(isViolated).length ?? 0)
  const isComparing = useStore(labStore, isCompared) && view === 'code'
  const hidden = ids.length > mostTabs ? ids.filter((id) => rare.includes(id) && id !== view) : []
  const items = ids
    // What two variants are chosen by needs the room of the other tabs.
    .filter((id) => (isComparing ? id === 'code' : !hidden.includes(id)))
    .map(
      (id): TabItem => ({
        id,
        label: viewName(id),
        // The editor keeps its place, and what can be undone in it.
        keep: id === 'code',
        ...(id === 'checks' && failed > 0 ? { failed } : {}),
      }),
    )
  return (
    <Tabs
      label={
        ids.includes('code') && ids.length > 1 ? t('stage.codeAndRun') : t('stage.viewsOfTheRun')
      }
      items={items}
      value={view}
      onChange={(id) => showRunView(id as RunView)}
      after={hidden.length > 0 && !isComparing && <More ids={hidden} />}
      tools={<Tools view={view} />}
    >
      {(id) => <View id={id as RunView} />}
    </Tabs>
  )
}

function More({ ids }: { ids: readonly RunView[] }) {
  return (
    <Menu
      trigger={
        <Button weight="quiet">
          {t('stage.more')}
          <Icon name="down" size={12} />
        </Button>
      }
    >
      {ids.map((id) => (
        <MenuItem key={id} onSelect={() => showRunView(id)}>
          {viewName(id)}
        </MenuItem>
      ))}
    </Menu>
  )
}

function Tools({ view }: { view: RunView }) {
  if (view === 'code') return <CodeTools />
  return (
    <>
      {view === 'sequence' && <StepTools />}
      {view === 'tables' && <SqlSwitch />}
      <SaveMenu view={view} />
    </>
  )
}

/** A view with a place of its own: a heading instead of tabs. */
export function Titled({ id, tools }: { id: RunView; tools?: ReactNode }) {
  return (
    <div className="col">
      <div className="tabbar">
        <h2 className="pane-title">{viewName(id)}</h2>
        <span className="grow" />
        {id === 'checks' && <CheckCount />}
        {tools}
        <SaveMenu view={id} />
      </div>
      <div className="rest">
        <View id={id} />
      </div>
    </div>
  )
}

function View({ id }: { id: RunView }) {
  const isCovered = useRun(({ cover }) => cover !== null)
  return (
    <div className="pictured" data-pictured={id}>
      {isCovered && (id === 'checks' || id === 'compare') ? <Covered /> : <ViewItself id={id} />}
    </div>
  )
}

function ViewItself({ id }: { id: RunView }) {
  switch (id) {
    case 'code':
      return <CodePane />
    case 'map':
      return <SystemMap />
    case 'sequence':
      return <SequenceWithDetail />
    case 'charts':
      return <Charts SaveMenu={ChartSaveMenu} />
    case 'trace':
      return <Waterfall />
    case 'log':
      return <Log />
    case 'compare':
      return <Compare />
    case 'tables':
      return <TablesPane />
    case 'checks':
      return <Checks onMakeCard={draftCard} />
  }
}

function SequenceWithDetail() {
  const detail = useStore(panesStore, (panes) => panes.detail)
  const empty = useRun((run) => run.rows === 0)
  // Always a split: the sequence keeps its place and its focus when the other comes and goes.
  return (
    <Split
      id="sequence"
      orientation="horizontal"
      panes={[
        { id: 'steps', label: t('stage.sequenceWidth'), min: 280, content: <Sequence /> },
        ...(detail && !empty
          ? [
              {
                id: 'detail',
                label: t('stage.eventWidth'),
                size: 280,
                min: 180,
                content: <Detail />,
              },
            ]
          : []),
      ]}
    />
  )
}
