import {
  type KnobDescription,
  type KnobValues,
  resolveKnobValue,
  type ScenarioDescription,
  setKnob,
} from '../../base/store/run-settings.ts'
import { KnobControl } from './Knob.tsx'

/** Lists the lab's knobs with their values for the next run. */
export function KnobList(props: {
  knobs: readonly KnobDescription[]
  scenario: ScenarioDescription | undefined
  set: KnobValues
}) {
  const { knobs, scenario, set } = props
  return (
    <ul className="knobs">
      {knobs.map((knob) => (
        <li key={knob.id}>
          <KnobControl
            knob={knob}
            value={resolveKnobValue(knob, scenario, set)}
            isOverridden={knob.id in set}
            onChange={(value) => setKnob(knob.id, value)}
          />
        </li>
      ))}
    </ul>
  )
}
