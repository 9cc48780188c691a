import {
  databaseTargetPrefix,
  getUniqueFaultTargetName,
  regionTargetPrefix,
} from '../../app/trace/fault-target-names.ts'
import { NumberField } from '../controls/NumberField.tsx'
import { Select } from '../controls/Select.tsx'
import { useStore } from '../create-store.ts'
import { runStore } from '../current-run/run-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { labStore } from '../store/lab.ts'
import { type FaultForm, type FaultFormValues, getFaultFieldChoices } from './fault-forms.ts'

/** Returns the names that faults can target, from the lab and from the trace if there is one. */
export function useFaultTargets() {
  const contents = useStore(labStore, (state) => state.contents)
  // Lanes are append-only, so their count is enough to detect a change.
  useRun((state) => state.reader.lanes.length)
  const services = contents?.summary.description?.services ?? []
  const { lanes } = runStore.state.reader
  const named = lanes.flatMap(({ database }) => (database === undefined ? [] : [database]))
  const databases = [...new Set(named)].map((name) => `${databaseTargetPrefix}${name}`)
  const names = (kind: string) =>
    lanes.filter((lane) => lane.kind === kind).map((lane) => getUniqueFaultTargetName(lane, lanes))
  const regions = lanes.flatMap(({ place }) =>
    place === undefined ? [] : `${regionTargetPrefix}${place}`,
  )
  const instances = [...new Set([...services, ...names('service'), ...regions])]
  const endpoints = ['*', ...instances, 'broker', ...names('load')]
  return { services, instances, endpoints, databases }
}

/** Renders the fields of a fault form. Fields without a value are omitted. */
export function FaultFields(props: {
  form: FaultForm
  values: FaultFormValues
  onChange: (values: FaultFormValues) => void
}) {
  const { form, values, onChange } = props
  const targets = useFaultTargets()
  const set = (name: string, value: number | string) => onChange({ ...values, [name]: value })
  return form.fields
    .filter(({ name }) => name in values)
    .map(({ name, labelKey, kind }) => {
      const value = values[name]!
      const label = t(`faultFields.${labelKey}`)
      const offered = getFaultFieldChoices(kind, targets)
      const choices = offered?.includes(String(value)) ? offered : offered && [value, ...offered]
      return (
        <div key={name} className="fault-field">
          <span>{label}</span>
          {choices ? (
            <Select
              label={label}
              value={String(value)}
              options={choices.map((choice) => ({ value: String(choice), label: String(choice) }))}
              onChange={(chosen) => set(name, chosen)}
            />
          ) : (
            <NumberField
              label={label}
              value={Number(value)}
              min={0}
              onChange={(chosen) => set(name, chosen)}
            />
          )}
          {kind === 'ms' && <span className="unit">ms</span>}
        </div>
      )
    })
}
