import { type ReactNode, useEffect, useRef } from 'react'
import { act, keysOf } from '../commands/command-registry.ts'
import { Button, IconButton } from '../controls/Button.tsx'
import { createStore, useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { runNow } from '../run-settings/actions.ts'
import { Faults, FaultTools } from '../run-settings/Faults.tsx'
import { HostMenu } from '../run-settings/Host.tsx'
import { Knobs } from '../run-settings/Knobs.tsx'
import { SeedField } from '../run-settings/SeedField.tsx'
import { chooseScenario } from '../run-settings/scenario.ts'
import { labStore } from '../store/lab.ts'
import { panesStore } from '../store/panes.ts'
import { type Scenario, settingsStore } from '../store/settings.ts'
import { SearchButton } from '../sweep/SweepButton.tsx'
import '../run-settings/run.css'

type Part = 'scenario' | 'faults' | 'knobs'

/** The part that was asked for by key; another object asks again. */
const wantedStore = createStore<{ wanted: { readonly part: Part } | null }>({ wanted: null })

/** Opens the experiment at one of its parts. */
export function openExperiment(part: Part): void {
  panesStore.set({ tool: 'experiment' })
  wantedStore.set({ wanted: { part } })
}

/** Plans the next run: what happens in it, what breaks, how much of everything. */
export function Experiment() {
  const contents = useStore(labStore, (state) => state.contents)
  const settings = useStore(settingsStore, (state) => state)
  const box = useRef<HTMLElement>(null)
  useWantedPart(box)
  const { scenarios = [], knobs = [] } = contents?.summary.description ?? {}
  const scenario = scenarios.find(({ id }) => id === settings.scenario)
  if (scenario === undefined) return null
  const { faults, withoutScenarioFaults, seed } = settings
  const isAsGiven =
    Object.keys(settings.knobs).length === 0 &&
    faults.length === 0 &&
    !withoutScenarioFaults &&
    seed === scenario.seed
  const reset = () =>
    settingsStore.set({ knobs: {}, faults: [], withoutScenarioFaults: false, seed: scenario.seed })
  return (
    <section ref={box} className="tool col" aria-label={t('stage.experiment')}>
      <ToolHead title={t('stage.experiment')} about={t('stage.yourNextRun')} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard */}
      <div className="rest scroll experiment" tabIndex={0}>
        <PartOf part="scenario" title={t('stage.whatHappens')}>
          <Scenarios scenarios={scenarios} chosen={scenario.id} />
        </PartOf>
        <PartOf part="faults" title={t('stage.faults')} tools={<FaultTools />}>
          <Faults />
          <Button
            weight="quiet"
            icon="branch"
            keys={keysOf('what-if')}
            onClick={() => act('what-if')}
          >
            {t('stage.whatIfFromThe')}
          </Button>
        </PartOf>
        <PartOf part="knobs" title={knobs.length > 0 ? t('stage.knobs') : t('stage.chance')}>
          <Knobs knobs={knobs} scenario={scenario} set={settings.knobs} />
          <div className="row">
            <SeedField seed={seed} scenario={scenario} />
            <span className="grow" />
            <HostMenu scenario={scenario} />
          </div>
        </PartOf>
      </div>
      <footer className="tool-foot">
        <Button
          weight="primary"
          icon="play"
          aria-label={t('stage.runWithThis')}
          data-keys={keysOf('run')}
          onClick={runNow}
        >
          {t('stage.runWithThis')}
        </Button>
        <SearchButton />
        <span className="grow" />
        <Button weight="quiet" disabled={isAsGiven} onClick={reset}>
          {t('stage.asInTheScenario')}
        </Button>
      </footer>
    </section>
  )
}

/** The head of what stands in place of the views. */
export function ToolHead({ title, about }: { title: string; about: string }) {
  useFocusBack()
  return (
    <div className="tabbar">
      <h2 className="pane-title">{title}</h2>
      <span className="dim">{about}</span>
      <span className="grow" />
      <IconButton
        icon="cross"
        size={13}
        label={t('stage.close', { title })}
        onClick={() => panesStore.set({ tool: null })}
      />
    </div>
  )
}

/** What had the focus before a tool took it; one tool may follow another. */
let focusedBefore: Element | null = null

/** When a tool closes with the focus in it, the keyboard goes on where it was before. */
function useFocusBack(): void {
  useEffect(() => {
    const isLost = () => document.activeElement === document.body
    if (!isLost()) focusedBefore = document.activeElement
    return () => {
      if (panesStore.get().tool !== null) return
      if (isLost() && focusedBefore instanceof HTMLElement) {
        focusedBefore.focus({ preventScroll: true })
      }
      focusedBefore = null
    }
  }, [])
}

function PartOf(props: { part: Part; title: string; tools?: ReactNode; children: ReactNode }) {
  const { part, title, tools, children } = props
  return (
    <section aria-label={title} data-part={part}>
      <header className="row">
        <h3>{title}</h3>
        <span className="grow" />
        {tools}
      </header>
      {children}
    </section>
  )
}

function Scenarios({ scenarios, chosen }: { scenarios: readonly Scenario[]; chosen: string }) {
  return (
    <ul className="scenarios">
      {scenarios.map(({ id, title, about }) => (
        <li key={id}>
          <label title={about}>
            <input
              type="radio"
              name="scenario"
              checked={id === chosen}
              onChange={() => chooseScenario(id)}
            />
            {title}
          </label>
        </li>
      ))}
    </ul>
  )
}

/** The keyboard goes to the part that was asked for. */
function useWantedPart(box: React.RefObject<HTMLElement | null>): void {
  const wanted = useStore(wantedStore, (state) => state.wanted)
  useEffect(() => {
    if (wanted === null) return
    const part = box.current?.querySelector(`[data-part=${wanted.part}]`)
    const goal = part?.querySelector<HTMLElement>('input, button:not(:disabled), select')
    part?.scrollIntoView({ block: 'nearest' })
    goal?.focus()
    wantedStore.set({ wanted: null })
  }, [wanted, box])
}
