import {
  type KnobOf,
  type KnobValues,
  knobValue,
  type Scenario,
  setKnob,
} from '../store/settings.ts'
import { Knob } from './Knob.tsx'

/** Lists the lab's knobs with their values for the next run. */
export function Knobs(props: {
  knobs: readonly KnobOf[]
  scenario: Scenario | undefined
  set: KnobValues
}) {
  const { knobs, scenario, set } = props
  return (
    <ul className="knobs">
      {knobs.map((knob) => (
        <li key={knob.id}>
          <Knob
            knob={knob}
            value={knobValue(knob, scenario, set)}
            turned={knob.id in set}
            onChange={(value) => setKnob(knob.id, value)}
          />
        </li>
      ))}
    </ul>
  )
}
