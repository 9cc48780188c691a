import { Toggle } from '@base-ui/react/toggle'
import { ToggleGroup } from '@base-ui/react/toggle-group'
import type { ReactNode } from 'react'
import { WithTooltip } from './Tooltip.tsx'

/** A single-choice control that shows all of its options. */
export function SegmentedControl<Value extends string>(props: {
  label: string
  value: Value
  options: readonly { value: Value; label: ReactNode; tooltip?: string }[]
  onChange: (value: Value) => void
}) {
  return (
    <ToggleGroup
      className="segments"
      aria-label={props.label}
      value={[props.value]}
      onValueChange={(chosen) => chosen[0] && props.onChange(chosen[0] as Value)}
    >
      {props.options.map(({ value, label, tooltip }) => {
        const toggle = (
          <Toggle key={value} value={value}>
            {label}
          </Toggle>
        )
        return tooltip ? (
          <WithTooltip key={value} label={tooltip}>
            {toggle}
          </WithTooltip>
        ) : (
          toggle
        )
      })}
    </ToggleGroup>
  )
}
