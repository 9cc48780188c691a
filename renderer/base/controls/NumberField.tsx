import { NumberField as Base } from '@base-ui/react/number-field'

/** A numeric input that the arrow keys can step. Clearing the field keeps the last value. */
export function NumberField(props: {
  label: string
  value: number
  min?: number
  max?: number
  step?: number
  /** The width in characters. The default is 8. */
  width?: number
  onChange: (value: number) => void
}) {
  const bounds = {
    ...(props.min === undefined ? {} : { min: props.min }),
    ...(props.max === undefined ? {} : { max: props.max }),
  }
  return (
    <Base.Root
      {...bounds}
      value={props.value}
      step={props.step ?? 1}
      format={{ useGrouping: false, maximumFractionDigits: 6 }}
      onValueChange={(value) => value !== null && props.onChange(value)}
    >
      <Base.Input
        className="field num"
        aria-label={props.label}
        style={{ width: `calc(${props.width ?? 8}ch + 12px)` }}
      />
    </Base.Root>
  )
}
