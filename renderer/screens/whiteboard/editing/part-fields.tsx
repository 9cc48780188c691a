/** The settings of each kind of part.  */
import type { ReactNode } from 'react'
import type { SystemDeclaration } from '../../../../app/design/challenge/challenge-types.ts'
import type { SystemEdit } from '../../../../app/design/challenge/edit-system.ts'
import { challengePlatform as platform } from '../../../../app/design/challenge/platform.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { SegmentedControl } from '../../../base/controls/SegmentedControl.tsx'
import { Select } from '../../../base/controls/Select.tsx'
import { t } from '../../../base/i18n/translate.ts'

interface FieldsProps {
  readonly name: string
  readonly system: SystemDeclaration
  /** On a board, the storage and the shards of a service follow from its tables. */
  readonly isCode: boolean
  readonly onChange: (...edits: SystemEdit[]) => void
}

/** These values contain a colon, so no database or zone has the same name. */
const none = ':none'
const localDisk = ':disk'
const cluster = ':cluster'

const zoneOptions = platform.zones.map((zone) => ({ value: zone, label: zone }))
const countOptions = Array.from({ length: platform.limits.instances }, (_, index) => {
  return { value: String(index + 1), label: String(index + 1) }
})

const withPrice = (label: string, amount: number): string =>
  `${label} (${t('challenge.dollars', { amount })})`
const listSizeOptions = (sizes: Readonly<Record<string, { price: number }>>) =>
  Object.entries(sizes).map(([value, { price }]) => ({ value, label: withPrice(value, price) }))
const listCopyOptions = (price: number) => [
  { value: none, label: t('challenge.none') },
  ...platform.zones.map((value) => {
    return { value, label: withPrice(t('challenge.inZones', { count: 1, zones: value }), price) }
  }),
]

export const fieldsByKind = {
  service: ServiceFields,
  database: DatabaseFields,
  cache: CacheFields,
  broker: BrokerFields,
  log: LogFields,
  objectStore: ObjectStoreFields,
}

/** The control has its own accessible name. */
function Field({ label, children }: { label: string; children: ReactNode }) {
  return (
    <div>
      <span aria-hidden="true">{label}</span>
      {children}
    </div>
  )
}

function SelectField(props: Parameters<typeof Select<string>>[0]) {
  return (
    <Field label={props.label}>
      <Select {...props} />
    </Field>
  )
}

function ServiceFields({ name, isCode, system, onChange }: FieldsProps) {
  const service = system.services[name]!
  const { replicas = 1, size = 'small', zones = ['a'], database, disk, shards } = service
  const set = (key: string, value: unknown): SystemEdit => [['services', name, key], value]
  const isEntry = system.entry === name
  const toggleZone = (zone: string) => {
    const next = zones.includes(zone) ? zones.filter((other) => other !== zone) : [...zones, zone]
    if (next.length > 0) onChange(set('zones', next))
  }
  const setStorage = (value: string) =>
    onChange(
      set('database', value === none || value === localDisk ? undefined : value),
      set('disk', value === localDisk ? true : undefined),
    )
  return (
    <>
      <SelectField
        label={t('challenge.replicas')}
        value={String(replicas)}
        options={countOptions}
        onChange={(value) => onChange(set('replicas', Number(value)))}
      />
      <SelectField
        label={t('challenge.size')}
        value={size}
        options={listSizeOptions(platform.sizes)}
        onChange={(value) => onChange(set('size', value))}
      />
      <Field label={t('challenge.zones')}>
        <fieldset className="segments" aria-label={t('challenge.zones')}>
          {platform.zones.map((zone) => (
            <button
              key={zone}
              type="button"
              aria-pressed={zones.includes(zone)}
              data-pressed={zones.includes(zone) ? '' : undefined}
              onClick={() => toggleZone(zone)}
            >
              {zone}
            </button>
          ))}
        </fieldset>
      </Field>
      {isCode && (
        <>
          <SelectField
            label={t('challenge.storage')}
            value={disk ? localDisk : (database ?? none)}
            options={[
              { value: none, label: t('challenge.none') },
              { value: localDisk, label: t('challenge.localDisk') },
              ...Object.keys(system.databases ?? {}).map((value) => {
                return { value, label: value, group: t('challenge.databaseGroup') }
              }),
            ]}
            onChange={setStorage}
          />
          <SelectField
            label={t('challenge.shards')}
            value={shards === undefined ? none : String(shards)}
            options={[{ value: none, label: t('challenge.none') }, ...countOptions]}
            disabled={isEntry}
            onChange={(value) =>
              onChange(set('shards', value === none ? undefined : Number(value)))
            }
          />
          <Field label={t('challenge.entry')}>
            <Button
              aria-disabled={isEntry}
              onClick={() => onChange(set('shards', undefined), [['entry'], name])}
            >
              {isEntry ? t('challenge.isEntry') : t('challenge.makeEntry')}
            </Button>
          </Field>
        </>
      )}
    </>
  )
}

function DatabaseFields({ name, system, onChange }: FieldsProps) {
  const { zone, standby = none, readReplicas = [] } = system.databases![name]!
  const { database, readReplica } = platform.prices
  const set = (key: string, value: unknown) => onChange([['databases', name, key], value])
  const setReplica = (index: number, value: string) => {
    const added = value === none ? [] : [value]
    const zones = [...readReplicas.slice(0, index), ...added, ...readReplicas.slice(index + 1)]
    set('readReplicas', zones.length === 0 ? undefined : zones)
  }
  return (
    <>
      <ZoneField zone={zone} onChange={(value) => set('zone', value)} />
      <SelectField
        label={t('challenge.standby')}
        value={standby}
        options={listCopyOptions(database)}
        onChange={(value) => set('standby', value === none ? undefined : value)}
      />
      {[...readReplicas, none].map((replica, index) => (
        <SelectField
          key={index}
          label={t('challenge.readReplica', { index: index + 1 })}
          value={replica}
          options={listCopyOptions(readReplica)}
          onChange={(value) => setReplica(index, value)}
        />
      ))}
    </>
  )
}

function BrokerFields({ system, onChange }: FieldsProps) {
  return (
    <Field label={t('challenge.zone')}>
      <SegmentedControl
        label={t('challenge.zone')}
        value={system.broker?.zone ?? cluster}
        options={[...zoneOptions, { value: cluster, label: t('challenge.cluster') }]}
        onChange={(value) =>
          onChange(
            [['broker', 'zone'], value === cluster ? undefined : value],
            [['broker', 'zones'], value === cluster ? platform.zones : undefined],
          )
        }
      />
    </Field>
  )
}

function ZoneField({ zone, onChange }: { zone: string; onChange: (zone: string) => void }) {
  const label = t('challenge.zone')
  return (
    <Field label={label}>
      <SegmentedControl label={label} value={zone} options={zoneOptions} onChange={onChange} />
    </Field>
  )
}

function CacheFields({ name, system, onChange }: FieldsProps) {
  const { zone, size = 'small', standby = none, shards = 1 } = system.caches![name]!
  const set = (key: string, value: unknown) => onChange([['caches', name, key], value])
  return (
    <>
      <ZoneField zone={zone} onChange={(value) => set('zone', value)} />
      <SelectField
        label={t('challenge.size')}
        value={size}
        options={listSizeOptions(platform.cacheSizes)}
        onChange={(value) => set('size', value)}
      />
      <SelectField
        label={t('challenge.shards')}
        value={String(shards)}
        options={[
          { value: '1', label: t('challenge.none') },
          ...countOptions.slice(1, platform.limits.caches),
        ]}
        onChange={(value) => set('shards', value === '1' ? undefined : Number(value))}
      />
      <SelectField
        label={t('challenge.standby')}
        value={standby}
        options={listCopyOptions(platform.cacheSizes[size]!.price * shards)}
        onChange={(value) => set('standby', value === none ? undefined : value)}
      />
    </>
  )
}

function LogFields({ name, system, onChange }: FieldsProps) {
  return (
    <SelectField
      label={t('challenge.partitions')}
      value={String(system.logs![name]!.partitions)}
      options={countOptions.slice(0, platform.limits.partitions).map(({ value }) => ({
        value,
        label: withPrice(value, Number(value) * platform.prices.partition),
      }))}
      onChange={(value) => onChange([['logs', name, 'partitions'], Number(value)])}
    />
  )
}

function ObjectStoreFields({ system, onChange }: FieldsProps) {
  const label = t('challenge.kind', { kind: 'cdn' })
  return (
    <SelectField
      label={label}
      value={system.objectStore!.cdn ? 'cdn' : none}
      options={[
        { value: none, label: t('challenge.none') },
        { value: 'cdn', label: withPrice(label, platform.prices.cdn) },
      ]}
      onChange={(value) => onChange([['objectStore', 'cdn'], value !== none || undefined])}
    />
  )
}
