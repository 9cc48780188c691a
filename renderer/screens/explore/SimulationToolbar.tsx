import { useRef } from 'react'
import { formatShortcut, runCommand } from '../../base/commands/command-registry.ts'
import type { CommandId } from '../../base/commands/command-table.ts'
import { Button } from '../../base/controls/Button.tsx'
import { ControlToolbar } from '../../base/controls/ControlToolbar.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import {
  Menu,
  MenuCheckboxItem,
  MenuItem,
  MenuRadioGroup,
  MenuSeparator,
} from '../../base/controls/Menu.tsx'
import { t } from '../../base/i18n/translate.ts'
import { findOpenLabScenario, labStore } from '../../base/store/lab.ts'
import { runSettingsStore, type ScenarioDescription } from '../../base/store/run-settings.ts'
import { findReplacedService, isLiveRecordingOpen } from '../../base/store/saved-inputs.ts'
import { listLabVariants } from '../../base/store/variant-files.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { panesStore, showRunView, toggleToolPanel } from '../../base/store/visible-panes.ts'
import { getActiveDescription, hasOwnSystem } from '../../base/store/workspaces.ts'
import { useStore } from '../../create-store.ts'
import { VariantOptions } from '../../panes/editor/VariantSelector.tsx'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { closeLiveRecording, goLive } from '../../workspace/live/live-store.ts'
import { finishedRunCache } from '../../workspace/run-history/finished-runs.ts'
import { useIsRunOutdated } from '../../workspace/run-history/use-outdated-run.ts'
import { ExecutionHostMenu } from '../../workspace/run-settings/ExecutionHostMenu.tsx'
import { usePlannedFaults } from '../../workspace/run-settings/Faults.tsx'
import { chooseScenario } from '../../workspace/run-settings/select-scenario.ts'
import {
  getNextRunRequest,
  startNextRun,
  stopCurrentRun,
} from '../../workspace/run-settings/start-and-stop-run.ts'

/** The toolbar with the Run button, the variant and scenario menus, and the tools. */
export function SimulationToolbar() {
  const contents = useStore(labStore, (state) => state.contents)
  const scenarios = useStore(labStore, getActiveDescription)?.scenarios ?? []
  const chosen = useStore(runSettingsStore, (state) => state.scenario)
  const scenario = scenarios.find(({ id }) => id === chosen)
  const tool = useStore(panesStore, (state) => state.tool)
  const isLabSystem = !useStore(labStore, hasOwnSystem)
  const isRecording = useStore(runSettingsStore, isLiveRecordingOpen)
  const isProgram = useStore(runSettingsStore, findReplacedService) !== undefined
  return (
    <ControlToolbar label={t('stage.run')} className="stage-head">
      <RunButton ready={scenario !== undefined} />
      {scenario && <ExecutionHostMenu scenario={scenario} />}
      {scenario && isLabSystem && !contents?.challenge && (
        <Button inToolbar tooltip={t('live.goAbout')} onClick={goLive}>
          {t('live.go')}
        </Button>
      )}
      {scenario && isLabSystem && !isProgram && <VariantMenu />}
      {isRecording && (
        <Button inToolbar weight="quiet" icon="cross" onClick={closeLiveRecording}>
          {t('live.closeRecording')}
        </Button>
      )}
      {scenario && !isRecording && <ScenarioMenu scenario={scenario} scenarios={scenarios} />}
      {scenario && <ExperimentButton isOpen={tool === 'experiment'} />}
      <OutdatedMark />
      <span className="grow" />
      <ToolsMenu hasScenario={scenario !== undefined} />
    </ControlToolbar>
  )
}

/**
 * Marks the displayed run if the code or the settings have changed since it started. The menus name
 * the next run, so the mark names the variant and the scenario of this one if they differ.
 */
function OutdatedMark() {
  const shown = useRun(({ rows, runRequest }) => (rows > 0 ? runRequest : null))
  const isOutdated = useIsRunOutdated()
  const next = getNextRunRequest()
  if (shown === null || next === null || !isOutdated) return null
  const name = [
    shown.variant !== next.variant && getVariantLabel(shown.variant, shown.scenario),
    shown.scenario !== next.scenario && findOpenLabScenario(shown.scenario)?.title,
  ]
    .filter(Boolean)
    .join(' · ')
  const text = name ? t('stage.outdatedRunOf', { name }) : t('stage.outdatedRun')
  return (
    <span className="outdated cut" role="status" title={name ? text : t('layouts.outdated')}>
      {text}
    </span>
  )
}

/** Offers the commands, panels, and views that are needed less often. */
function ToolsMenu({ hasScenario }: { hasScenario: boolean }) {
  const { tool, showsAllPanes, isCodeMaximized } = useStore(panesStore, (state) => state)
  const isChallenge = useStore(labStore, ({ contents }) => contents?.challenge !== undefined)
  const runCount = useStore(finishedRunCache.store, ({ runs }) => runs.length)
  // The menu of faults can open only after this one has returned the focus.
  const next = useRef<CommandId | null>(null)
  const renderItem = (command: CommandId, label: string) => (
    <MenuItem
      keys={formatShortcut(command)}
      disabled={!hasScenario}
      onSelect={() => {
        next.current = command
      }}
    >
      {label}
    </MenuItem>
  )
  return (
    <Menu
      align="end"
      onClosed={() => {
        const command = next.current
        next.current = null
        if (command) setTimeout(() => runCommand(command))
      }}
      trigger={
        <Button inToolbar weight="quiet" data-fault-button>
          {t('stage.tools')}
          <Icon name="down" size={12} />
        </Button>
      }
    >
      {renderItem('inject-fault', t('mapFaults.title'))}
      {renderItem('search', t('search.title'))}
      <MenuSeparator />
      <MenuItem onSelect={() => showRunView('log')}>{t('views.log')}</MenuItem>
      {renderItem('compare-runs', t('actions.compare-runs'))}
      <MenuSeparator />
      <MenuCheckboxItem
        closes
        keys={formatShortcut('runs')}
        checked={tool === 'history'}
        onChange={() => toggleToolPanel('history')}
      >
        {t('stage.runs')} {runCount > 0 && <span className="dim num">{runCount}</span>}
      </MenuCheckboxItem>
      <MenuCheckboxItem
        closes
        keys={formatShortcut('toggle-lesson')}
        checked={!showsAllPanes || isCodeMaximized}
        onChange={() => runCommand('toggle-lesson')}
      >
        {t(isChallenge ? 'challenge.brief' : 'app.note')}
      </MenuCheckboxItem>
    </Menu>
  )
}

function RunButton({ ready }: { ready: boolean }) {
  const phase = useRun((state) => state.phase)
  const spec = useRun((state) => state.spec)
  const isNew = useIsRunOutdated()
  if (phase === 'starting' || phase === 'running') {
    return (
      <Button
        inToolbar
        icon="stop"
        tooltip={t('stage.stop')}
        keys={formatShortcut('stop')}
        onClick={stopCurrentRun}
      >
        {t('stage.stop')}
      </Button>
    )
  }
  return (
    <Button
      inToolbar
      weight="primary"
      icon="play"
      tooltip={isNew && spec !== null ? t('stage.runWithChanges') : t('stage.runCurrentCode')}
      aria-label={t('stage.run')}
      data-keys={formatShortcut('run')}
      disabled={!ready}
      onClick={startNextRun}
    >
      {t('stage.run')}
    </Button>
  )
}

/** Names the variant that Run executes. */
export function VariantMenu() {
  const contents = useStore(labStore, (state) => state.contents)
  const variant = useStore(labStore, (state) => state.variant)
  if (contents === null || listLabVariants(contents).length === 1) return null
  return (
    <Menu
      trigger={
        <Button
          inToolbar
          weight="quiet"
          className="variant"
          data-variant={variant}
          aria-label={t('stage.selectedVariant', { variant: getVariantLabel(variant) })}
        >
          <span className="dim longer" data-hint={t('layouts.variant')} />
          <span className="cut">{getVariantLabel(variant)}</span>
          <Icon name="down" size={12} />
        </Button>
      }
    >
      <VariantOptions />
    </Menu>
  )
}

function ScenarioMenu(props: {
  scenario: ScenarioDescription
  scenarios: readonly ScenarioDescription[]
}) {
  const { scenario, scenarios } = props
  const challenge = useStore(labStore, ({ contents }) => contents?.challenge)
  return (
    <Menu
      trigger={
        <Button
          inToolbar
          weight="quiet"
          className="scenario"
          aria-label={t('stage.scenario', { title: scenario.title })}
        >
          <span className="dim longer" data-hint={t('stage.scenarioHeading')} />
          <span className="cut">{scenario.title}</span>
          <Icon name="down" size={12} />
        </Button>
      }
    >
      <MenuRadioGroup
        value={scenario.id}
        onChange={chooseScenario}
        options={scenarios.map(({ id, title, about, variant }) => ({
          value: id,
          label: (
            <>
              {title}{' '}
              {!challenge && (
                <span className="dim" data-variant={variant}>
                  · {getVariantLabel(variant, id)}
                </span>
              )}
            </>
          ),
          about,
        }))}
      />
    </Menu>
  )
}

/** Shows the number of changes to the scenario's settings. */
function ExperimentButton({ isOpen }: { isOpen: boolean }) {
  const addedFaults = usePlannedFaults().filter(({ isFromScenario }) => !isFromScenario).length
  const { knobs, withoutScenarioFaults } = useStore(runSettingsStore, (state) => state)
  const changes = addedFaults + Object.keys(knobs).length + (withoutScenarioFaults ? 1 : 0)
  return (
    <Button
      inToolbar
      weight="quiet"
      icon="knobs"
      tooltip={t('stage.experimentTooltip')}
      keys={formatShortcut('knobs')}
      aria-pressed={isOpen}
      onClick={() => toggleToolPanel('experiment')}
    >
      <span className="long">{t('stage.experiment')}</span>
      {changes > 0 && <b className="num">{changes}</b>}
    </Button>
  )
}
