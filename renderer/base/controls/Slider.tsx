import { Slider as Base } from '@base-ui/react/slider'

/**
 * A slider that supports dragging and the arrow keys. `text` is the value that screen readers
 * announce.
 */
export function Slider(props: {
  label: string
  value: number
  min: number
  max: number
  step: number
  text?: string
  onChange: (value: number) => void
}) {
  return (
    <Base.Root
      className="slider"
      value={props.value}
      min={props.min}
      max={props.max}
      step={props.step}
      onValueChange={(value) => props.onChange(value as number)}
    >
      <Base.Control className="slider-control">
        <Base.Track className="slider-track">
          <Base.Indicator className="slider-filled" />
          <Base.Thumb
            className="slider-thumb"
            aria-label={props.label}
            getAriaValueText={(_, value) => props.text ?? String(value)}
          />
        </Base.Track>
      </Base.Control>
    </Base.Root>
  )
}
