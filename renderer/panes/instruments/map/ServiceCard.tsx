import type { CSSProperties } from 'react'
import { initialServiceVersion } from '../../../../app/model/trace/fault-target-names.ts'
import type { InstanceStateValue } from '../../../../app/model/trace/indexes/state-history.ts'
import { readResponseStatus } from '../../../../app/model/trace/response-status.ts'
import { formatValue } from '../../../../app/model/trace/text/format-value.ts'
import { t } from '../../../base/i18n/translate.ts'
import { showLabFile, showServiceFile } from '../../../base/store/displayed-code.ts'
import { showData } from '../../../base/store/visible-panes.ts'
import { showWindowView } from '../../../base/store/window-view.ts'
import { parseStoreHistory } from '../../../workspace/current-run/parse-store-history.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { useLaneColors } from '../use-displayed-lanes.ts'
import { getMapCardStyle } from './card-position.ts'
import type { MapCardProps } from './card-props.ts'
import { HealthBadges, measureBadge } from './HealthBadges.tsx'
import type { CardHealth } from './health/card-health.ts'
import { getHealthLevel, sortByProminence } from './health/conditions.ts'
import { getInstanceActivity, getInstanceSnapshot, type InstanceSnapshot } from './map-state.ts'
import { ServiceDatabasePreview } from './ServiceDatabasePreview.tsx'

const paddingPx = 20
/** The width of the swatch and the gaps around the name. */
const namePaddingPx = 22
const nameCharPx = 7.4

/** The card for one instance of a service, or for all instances if they share a card. */
export function ServiceCard(props: MapCardProps & { lanes: readonly number[] }) {
  const { card, health, lanes, tabIndex, onFocus } = props
  const indexes = useRun((run) => run.indexes)
  const fullTrace = useRun((run) => (run.cover?.run ?? run).indexes)
  const row = useRun((run) => run.cursorRow)
  const stores = useRun((run) => run.stores)
  const colors = useLaneColors()
  const isShared = card.chips > 0
  const cardLanes = isShared ? lanes : [lanes[Math.max(0, card.replica - 1)]!]
  const instances = cardLanes
    .filter((lane) => lane !== undefined)
    .map((lane) => getInstanceSnapshot(indexes, lane, row, fullTrace))
  const [instance] = instances
  if (instance === undefined) return null
  const { executing, values } = getInstanceActivity(
    indexes,
    instance,
    row,
    isShared ? 0 : undefined,
  )
  const { state } = isShared ? { state: 'idle' as const } : instance
  const { service, place } = indexes.trace.lane(instance.lane)
  const level = getHealthLevel(health.conditions)
  const { utilization = 0, conditions } = health
  const version = instance.version === initialServiceVersion ? '' : ` ${instance.version}`
  const name = isShared ? card.name : instance.name.replace('#', ' ') + version
  const status = isShared
    ? [formatInstanceCount(instances.filter(isPresent)), ...formatLoad(health)]
    : level === 'down'
      ? []
      : formatStatus(instance, health)
  const hasValues = !isShared && cardLanes.some((lane) => fullTrace.values.countOf(lane) > 0)
  const besideNamePx = card.w - paddingPx - namePaddingPx - name.length * nameCharPx
  const [mainCondition] = sortByProminence(conditions)
  // Badges replace the status unless they need more room, or a line is free and the status matters.
  const hasBadgeLine =
    mainCondition !== undefined &&
    card.lines > 0 &&
    (measureBadge(mainCondition) > besideNamePx ||
      (status.length > 0 && values.length < card.lines))
  const hasBadgeInHeader = mainCondition !== undefined && !hasBadgeLine
  const freeLines = card.lines - Number(hasBadgeLine)
  const openCode = () => {
    if (executing?.file === undefined) showServiceFile(service)
    else showLabFile(executing.file)
    showWindowView('code')
  }
  const openData = () => showData({ owners: [service, ...instances.map(({ name }) => name)] })
  // A cache has no source file.
  const isCache = () => parseStoreHistory(stores)?.caches.some(({ lane }) => lane === instance.lane)
  return (
    <div
      role="option"
      aria-selected={false}
      className={`map-card service ${state}`}
      data-health={level}
      style={getMapCardStyle(card, colors(instance.lane))}
      onClick={({ target }) =>
        (target as Element).closest('.map-disk') || isCache() ? openData() : openCode()
      }
      onDoubleClick={openData}
      onKeyDown={({ key, shiftKey }) => {
        if (key === 'Enter') shiftKey || isCache() ? openData() : openCode()
      }}
      tabIndex={tabIndex}
      onFocus={onFocus}
    >
      <div className={hasValues || isShared ? 'map-head' : 'map-head centered'}>
        <header>
          <i className="swatch" />
          <b className="cut">{name}</b>
          {!isShared && place !== undefined && <span className="map-at cut">{place}</span>}
          <span className="grow" />
          {hasBadgeInHeader ? (
            <HealthBadges conditions={conditions} widthPx={besideNamePx} />
          ) : (
            <span className="map-state map-status" title={status.join(', ')}>
              {status.map((part, i) => (
                <span key={part} className="cut">
                  {i === 0 ? part : `, ${part}`}
                </span>
              ))}
            </span>
          )}
        </header>
        {isShared && <ReplicaChips instances={instances} health={health} />}
        <StateValueRows values={values} availableLines={freeLines} now={row} />
        {values.length < freeLines && level !== 'down' && <LastHttpResponse lanes={cardLanes} />}
        {hasBadgeLine && <HealthBadges conditions={conditions} widthPx={card.w - paddingPx} />}
        {utilization >= minUtilization && (
          <i className="map-meter" style={{ width: `${Math.round(utilization * 100)}%` }} />
        )}
      </div>
      {card.disk > 0 && (
        <ServiceDatabasePreview lane={instance.lane} rows={card.disk} widthPx={card.w} />
      )}
    </div>
  )
}

const absentStates: ReadonlySet<string> = new Set(['absent', 'starting', 'gone'])
const isPresent = ({ state }: InstanceSnapshot): boolean => !absentStates.has(state)

/** Formats the instance count as `×5`, or as `4 v1, 1 v2` while several versions are running. */
function formatInstanceCount(present: readonly InstanceSnapshot[]): string {
  const versions = new Set(present.map(({ version }) => version))
  if (versions.size < 2) return `×${present.length}`
  const counts = [...versions].sort().map((version) => {
    return `${present.filter((instance) => instance.version === version).length} ${version}`
  })
  return counts.join(', ')
}

/** The states in which an instance does no work. */
const inactiveStates: ReadonlySet<string> = new Set(['crashed', 'frozen', 'starting', 'gone'])

/** A lower CPU utilization would be displayed as 0%. */
const minUtilization = 0.005

/** Lists the CPU utilization and the queue length, unless they are zero or a badge shows them. */
function formatLoad({ utilization = 0, queued = 0, conditions }: CardHealth): string[] {
  const percent = Math.round(utilization * 100)
  const isSaturated = conditions.some(({ kind }) => kind === 'saturated')
  return [
    ...(utilization >= minUtilization ? [t('map.utilization', { percent })] : []),
    ...(queued > 0 && !isSaturated ? [t('map.queuedCount', { waiting: queued })] : []),
  ]
}

function formatStatus({ state, activeHandlers }: InstanceSnapshot, health: CardHealth): string[] {
  if (state === 'absent') return [t('map.notStarted')]
  if (inactiveStates.has(state)) return [t('map.state', { state })]
  const { utilization = 0, queued = 0 } = health
  // The CPU utilization does not account for requests that wait for another service.
  const showsRequests =
    activeHandlers > queued + 1 || (utilization < minUtilization && queued === 0)
  return [
    ...(state === 'draining' ? [t('map.state', { state })] : []),
    ...(showsRequests ? [t('map.activity', { working: activeHandlers })] : []),
    ...formatLoad(health),
  ]
}

/** Shows as many state values as fit, and counts the others so that a list never looks complete. */
function StateValueRows(props: {
  values: readonly InstanceStateValue[]
  availableLines: number
  now: number
}) {
  const { values, availableLines, now } = props
  const hasCount = values.length > availableLines && availableLines > 2
  const shown = values.slice(0, availableLines - Number(hasCount))
  return (
    <>
      {shown.map((value) => (
        <StateValueRow key={value.name} value={value} isNew={value.row === now} />
      ))}
      {hasCount && (
        <span className="map-fact">
          {t('map.andMore', { count: values.length - shown.length })}
        </span>
      )}
    </>
  )
}

function LastHttpResponse({ lanes }: { lanes: readonly number[] }) {
  const trace = useRun((run) => run.reader)
  const row = useRun(({ indexes: { traffic }, cursorRow }) =>
    Math.max(...lanes.map((lane) => traffic.findLastHttpResponse(lane, cursorRow))),
  )
  const status = readResponseStatus(trace, row)
  if (status === null) return null
  return (
    <span className={status.code >= 500 ? 'map-fact failed' : 'map-fact'}>
      <span className="cut">{trace.name(row)}</span>
      <b className="num">{status.label}</b>
    </span>
  )
}

function StateValueRow({ value, isNew }: { value: InstanceStateValue; isNew: boolean }) {
  const text = typeof value.value === 'string' ? value.value : formatValue(value.value, 24)
  return (
    <span className={isNew ? 'map-fact new' : 'map-fact'}>
      <span className="cut">{value.name}</span>
      <b className="num cut">{text}</b>
    </span>
  )
}

function ReplicaChips(props: { instances: readonly InstanceSnapshot[]; health: CardHealth }) {
  const colors = useLaneColors()
  return (
    <span className="map-chips">
      {props.instances.map(({ lane, name, version, state }, i) => {
        const fault = props.health.affectedLanes?.get(lane)
        return (
          <span
            key={lane}
            className={`num ${state}${version === initialServiceVersion ? '' : ' later'}`}
            style={{ '--c': colors(lane) } as CSSProperties}
            data-fault={fault}
            title={[name, version, fault ? t('map.fault', { kind: fault }) : state].join(', ')}
          >
            {name.split('#')[1] ?? i + 1}
          </span>
        )
      })}
    </span>
  )
}
