import { findScenarioStage } from '../../app/challenge/design-workspace.ts'
import { findChallenge } from '../catalogue/chapters.ts'
import { formatShortcut, runCommand } from '../commands/command-registry.ts'
import { Button } from '../controls/Button.tsx'
import { ControlToolbar } from '../controls/ControlToolbar.tsx'
import { Icon } from '../controls/Icon.tsx'
import { Menu, MenuRadioGroup } from '../controls/Menu.tsx'
import { useStore } from '../create-store.ts'
import { lessonFollowModeStore } from '../current-run/lesson-follow-mode.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { finishedRunCache } from '../run-history/finished-runs.ts'
import { usePlannedFaults } from '../run-settings/Faults.tsx'
import { chooseScenario } from '../run-settings/select-scenario.ts'
import {
  getNextRunRequest,
  startNextRun,
  stopCurrentRun,
} from '../run-settings/start-and-stop-run.ts'
import { catalogueStore } from '../store/catalogue.ts'
import { showVariant } from '../store/displayed-code.ts'
import { labStore } from '../store/lab.ts'
import {
  getRunCacheKey,
  runSettingsStore,
  type ScenarioDescription,
} from '../store/run-settings.ts'
import { listLabVariants } from '../store/variant-files.ts'
import { panesStore, toggleToolPanel } from '../store/visible-panes.ts'

/** The toolbar with the Run button, the variant and scenario menus, and the panel toggles. */
export function SimulationToolbar() {
  const contents = useStore(labStore, (state) => state.contents)
  const scenarios = contents?.summary.description?.scenarios ?? []
  const chosen = useStore(runSettingsStore, (state) => state.scenario)
  const scenario = scenarios.find(({ id }) => id === chosen)
  const tool = useStore(panesStore, (state) => state.tool)
  const showsAllPanes = useStore(panesStore, (all) => all.showsAllPanes && !all.isCodeMaximized)
  const runCount = useStore(finishedRunCache.store, ({ runs }) => runs.length)
  return (
    <ControlToolbar label={t('stage.run')} className="stage-head">
      <RunButton ready={scenario !== undefined} />
      {scenario && <VariantMenu />}
      {scenario && <ScenarioMenu scenario={scenario} scenarios={scenarios} />}
      {scenario && <ExperimentButton isOpen={tool === 'experiment'} />}
      {(scenario || runCount > 0 || tool === 'history') && (
        <Button
          inToolbar
          weight="quiet"
          icon="clock"
          tooltip={t('stage.showHistory')}
          keys={formatShortcut('runs')}
          aria-label={[t('stage.history'), runCount || ''].join(' ').trim()}
          aria-pressed={tool === 'history'}
          onClick={() => toggleToolPanel('history')}
        >
          <span className="long">{t('stage.history')}</span>{' '}
          {runCount > 0 && <b className="num">{runCount}</b>}
        </Button>
      )}
      <span className="grow" />
      <Button
        inToolbar
        weight="quiet"
        icon={showsAllPanes ? 'panel' : 'whole'}
        tooltip={showsAllPanes ? t('stage.showLessonTooltip') : t('stage.allPanesTooltip')}
        keys={formatShortcut('whole')}
        aria-pressed={showsAllPanes}
        onClick={() => runCommand('whole')}
      >
        <span className="long">
          {showsAllPanes ? t('stage.backToLesson') : t('stage.allPanes')}
        </span>
      </Button>
    </ControlToolbar>
  )
}

/** The button is highlighted if the next run would differ from the current one. */
function RunButton({ ready }: { ready: boolean }) {
  const phase = useRun((state) => state.phase)
  const spec = useRun((state) => state.spec)
  const isLeading = useStore(lessonFollowModeStore, (state) => state.isLeading)
  // Rerenders when the inputs of the next run change.
  useStore(runSettingsStore, (state) => state)
  useStore(labStore, (state) => state)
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
  const next = getNextRunRequest()
  // In follow mode, the lesson starts its own runs, so the button is not highlighted before the
  // first one.
  const isNew =
    next !== null && (spec === null ? !isLeading : getRunCacheKey(next) !== getRunCacheKey(spec))
  return (
    <Button
      inToolbar
      weight={isNew ? 'primary' : 'plain'}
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
function VariantMenu() {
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
          aria-label={t('stage.selectedVariant', { variant })}
        >
          <code className="cut">{variant}</code>
          <Icon name="down" size={12} />
        </Button>
      }
    >
      <MenuRadioGroup
        value={variant}
        onChange={showVariant}
        options={listLabVariants(contents).map((name) => ({ value: name, label: name }))}
      />
    </Menu>
  )
}

function ScenarioMenu(props: {
  scenario: ScenarioDescription
  scenarios: readonly ScenarioDescription[]
}) {
  const { scenario } = props
  const lab = useStore(labStore, ({ id }) => id)
  const challenge = useStore(labStore, ({ contents }) => contents?.challenge)
  const summary = useStore(catalogueStore, ({ catalogue }) => findChallenge(catalogue, lab))
  // A challenge offers only the trials of the stages that the user has reached.
  const reachedStage = (summary?.passedStages ?? 0) + 1
  const scenarios = props.scenarios.filter(
    ({ id }) => !challenge || findScenarioStage(challenge.spec, id) <= reachedStage,
  )
  return (
    <Menu
      trigger={
        <Button
          inToolbar
          weight="quiet"
          className="scenario"
          aria-label={t('stage.scenario', { title: scenario.title })}
        >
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
              {title} {!challenge && <code>{variant}</code>}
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
