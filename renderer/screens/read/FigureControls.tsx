import { useState } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import { inflectUnit } from '../../../app/model/trace/text/format-value.ts'
import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { Menu, MenuItem } from '../../base/controls/Menu.tsx'
import { SegmentedControl } from '../../base/controls/SegmentedControl.tsx'
import { Select } from '../../base/controls/Select.tsx'
import { Slider } from '../../base/controls/Slider.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { findOpenLabScenario, labStore } from '../../base/store/lab.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import {
  type KnobDescription,
  resolveKnobValue,
  runSettingsStore,
  setKnob,
} from '../../base/store/run-settings.ts'
import { formatIdAsLabel, getVariantLabel } from '../../base/store/variant-label.ts'
import { panesStore } from '../../base/store/visible-panes.ts'
import { useStore } from '../../create-store.ts'
import { useDisplayedView } from '../../panes/figure/use-displayed-view.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { useSliderRun } from '../../workspace/run-history/use-slider-run.ts'
import { chooseKnob, chooseVariants } from './figure-choices.ts'
import { showRunOfControls } from './rerun.ts'

/**
 * The bar below the figure: the variant switch, one parameter, and the instruments. A course note
 * has its own tabs, and passes its parameter or null as `noteKnob`.
 */
export function FigureControls({ noteKnob }: { noteKnob?: string | null }) {
  const contents = useStore(labStore, (state) => state.contents)
  const isCovered = useRun(({ cover }) => cover !== null && !cover.isRevealing)
  const view = useDisplayedView()
  const isInLesson = noteKnob === undefined
  const knobs = contents?.summary.description?.knobs ?? []
  const knob = chooseKnob(knobs, isInLesson ? view?.knob : noteKnob)
  return (
    <div className="figure-controls">
      {isCovered && <p className="dim">{t('layouts.continuesAfterAnswer')}</p>}
      {!isCovered && contents && (
        <VariantSwitch contents={contents} labels={view?.variants ?? {}} />
      )}
      {!isCovered && knob && (
        <Parameter
          key={knob.id}
          knob={knob}
          label={view?.knob === knob.id ? view.knobLabel : undefined}
        />
      )}
      {isInLesson && <InstrumentButtons />}
    </div>
  )
}

function VariantSwitch(props: { contents: LabContents; labels: Record<string, string> }) {
  const { contents, labels } = props
  const selected = useStore(labStore, (state) => state.variant)
  const hasEdits = useStore(labStore, ({ edits }) => Object.keys(edits).length > 0)
  const { shown, others } = chooseVariants(contents, Object.keys(labels), { selected, hasEdits })

  const select = (variant: string) => {
    showVariant(variant)
    void showRunOfControls()
  }
  useCommandHandlers({
    'next-variant': () => select(shown[(shown.indexOf(selected) + 1) % shown.length]!),
  })
  if (shown.length + others.length < 2) return null
  return (
    <div className="variant-switch">
      <SegmentedControl
        label={t('layouts.variant')}
        value={selected}
        options={shown.map((value) => ({ value, label: getVariantLabel(value) }))}
        onChange={select}
      />
      {others.length > 0 && (
        <Menu side="top" trigger={<IconButton icon="more" label={t('layouts.moreVariants')} />}>
          {others.map((variant) => (
            <MenuItem key={variant} onSelect={() => select(variant)}>
              {getVariantLabel(variant)}
            </MenuItem>
          ))}
        </Menu>
      )}
    </div>
  )
}

function Parameter({ knob, label }: { knob: KnobDescription; label: string | undefined }) {
  const value = useStore(runSettingsStore, ({ scenario, knobs }) =>
    resolveKnobValue(knob, findOpenLabScenario(scenario), knobs),
  )
  const scheduleRun = useSliderRun()
  const result = useRun((state) => state.result)
  const [resultBefore, setResultBefore] = useState(result)
  const hasNoEffect =
    result !== null &&
    result.fingerprint === resultBefore?.fingerprint &&
    result.knobs[knob.id] !== resultBefore.knobs[knob.id]
  const change = (next: number | string) => {
    setResultBefore(result)
    setKnob(knob.id, next)
    scheduleRun(() => void showRunOfControls())
  }
  const unit = knob.unit === '1/s' ? t('charts.perSecond') : inflectUnit(Number(value), knob.unit)
  const text = `${value.toLocaleString('en')} ${unit}`.trim()
  return (
    <div className="figure-parameter">
      <span className="dim cut" title={knob.about}>
        {label ?? formatIdAsLabel(knob.alias ?? knob.id)}
      </span>
      <small className="dim" role="status">
        {hasNoEffect && t('layouts.noEffect')}
      </small>
      {knob.options ? (
        <Select
          label={knob.about}
          value={String(value)}
          options={knob.options.map((option) => ({ value: option, label: option }))}
          onChange={change}
        />
      ) : (
        <>
          <Slider
            label={knob.about}
            value={Number(value)}
            min={knob.min ?? 0}
            max={knob.max ?? Math.max(100, Number(knob.default))}
            step={knob.step ?? 1}
            text={text}
            onChange={change}
          />
          <b className="num cut">{text}</b>
        </>
      )}
    </div>
  )
}

const instruments = ['map', 'code', 'charts', 'trace'] as const

function InstrumentButtons() {
  const shown = useStore(panesStore, ({ instrument }) => instrument?.view)
  const isEditing = useStore(labLayoutStore, ({ editedExcerpt }) => editedExcerpt !== null)
  return (
    // Looking at an instrument does not end follow mode.
    <div className="instrument-buttons" data-text>
      {instruments
        .filter((view) => view !== 'code' || !isEditing)
        .map((view) => (
          <Button
            key={view}
            weight="quiet"
            icon={view}
            title={t(`views.${view}`)}
            aria-pressed={view === shown}
            onClick={() =>
              panesStore.set({ instrument: view === shown ? null : { view, isLinked: false } })
            }
          >
            <span>{t(`views.${view}`)}</span>
          </Button>
        ))}
    </div>
  )
}
