import { inflectUnit } from '../../../app/model/trace/text/format-value.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { NumberField } from '../../base/controls/NumberField.tsx'
import { Select } from '../../base/controls/Select.tsx'
import { Slider } from '../../base/controls/Slider.tsx'
import { t } from '../../base/i18n/translate.ts'
import type { KnobDescription } from '../../base/store/run-settings.ts'

type Value = number | string

/** The control for one knob: a slider with a number field, or a menu. */
export function KnobControl(props: {
  knob: KnobDescription
  value: Value
  /** True if the value overrides the scenario's value. */
  isOverridden: boolean
  /** Undefined restores the scenario's value. */
  onChange: (value: Value | undefined) => void
}) {
  const { knob, value, isOverridden, onChange } = props
  return (
    <div className="knob">
      <div className="knob-head">
        <span>{knob.about}</span>
        <code>{knob.alias ?? knob.id}</code>
        <span className="grow" />
        {isOverridden && (
          <IconButton
            icon="reset"
            size={13}
            label={t('run.resetParameter', { about: knob.about })}
            onClick={() => onChange(undefined)}
          />
        )}
      </div>
      {knob.options ? (
        <Select
          label={knob.about}
          value={String(value)}
          options={knob.options.map((option) => ({ value: option, label: option }))}
          onChange={onChange}
        />
      ) : (
        <NumberKnob knob={knob} value={Number(value)} onChange={onChange} />
      )}
    </div>
  )
}

function NumberKnob(props: {
  knob: KnobDescription
  value: number
  onChange: (value: number) => void
}) {
  const { knob, value, onChange } = props
  const min = knob.min ?? 0
  const max = knob.max ?? Math.max(100, value)
  const step = knob.step ?? 1
  const unit = inflectUnit(value, knob.unit)
  return (
    <div className="knob-number">
      <Slider
        label={knob.about}
        value={value}
        min={min}
        max={max}
        step={step}
        text={`${value} ${unit}`}
        onChange={onChange}
      />
      <NumberField
        label={t('run.aboutInUnit', { about: knob.about, unit: knob.unit })}
        value={value}
        min={min}
        max={max}
        step={step}
        unit={knob.unit}
        width={6}
        onChange={onChange}
      />
      <span className="unit">{unit}</span>
    </div>
  )
}
