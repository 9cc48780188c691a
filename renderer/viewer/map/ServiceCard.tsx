import { useMemo } from 'react'
import type { StateValue } from '../../../app/trace/indexes/state-history.ts'
import { firstVersion } from '../../../app/trace/target-names.ts'
import { literal } from '../../../app/trace/text/format-value.ts'
import { Icon } from '../../controls/Icon.tsx'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { showFile } from '../../store/lab.ts'
import { showRunView } from '../../store/panes.ts'
import { showView } from '../../store/view.ts'
import { useLaneColours } from '../use-lanes.ts'
import { placeOf } from './card-position.ts'
import type { CardProps } from './card-props.ts'
import { useCodeLine } from './code-line.ts'
import { Disk } from './Disk.tsx'
import { type Inside, type InstanceAt, insideOf, instanceAt } from './scene.ts'

/** A service's instance, or all of them where they share a card. */
export function ServiceCard(props: CardProps & { lanes: readonly number[] }) {
  const { card, lanes, isApart, tabIndex, onFocus } = props
  const readings = useRun((run) => run.readings)
  const whole = useRun((run) => (run.cover?.run ?? run).readings)
  const row = useRun((run) => run.cursorRow)
  const colours = useLaneColours()
  const lineAt = useCodeLine()
  const isShared = card.chips > 0
  const own = isShared ? lanes : [lanes[Math.max(0, card.replica - 1)]!]
  const instances = own
    .filter((lane) => lane !== undefined)
    .map((lane) => instanceAt(readings, lane, row, whole))
  const [one] = instances
  if (one === undefined) return null
  const inside = insideOf(readings, one, row, isShared ? 0 : card.lines)
  const line = isShared ? '' : lineAt(inside.executing)
  const { state } = isShared ? { state: 'idle' as const } : one
  const { service, place } = readings.trace.lane(one.lane)
  const open = () => {
    showFile(inside.executing?.file ?? `${service}.ts`)
    showView('code')
  }
  return (
    <div
      role="option"
      aria-selected={false}
      className={`map-card service ${state}${isApart ? ' apart' : ''}`}
      style={placeOf(card, colours(one.lane))}
      onClick={open}
      onDoubleClick={() => showRunView('tables')}
      onKeyDown={({ key, shiftKey }) => {
        if (key === 'Enter') shiftKey ? showRunView('tables') : open()
      }}
      tabIndex={tabIndex}
      onFocus={onFocus}
    >
      <div className="map-head">
        <header>
          <i className="swatch" />
          <b className="cut">
            {isShared ? card.name : one.name.replace('#', ' ')}
            {!isShared && one.version !== firstVersion && ` ${one.version}`}
          </b>
          {!isShared && place !== undefined && <span className="map-at cut">{place}</span>}
          <span className="grow" />
          <span className="map-state">
            {state === 'crashed' && <Icon name="cross" size={11} />}
            <span className="cut">
              {isApart
                ? t('map.takesNoPart')
                : isShared
                  ? howMany(instances.filter(isThere))
                  : wordsOf(one)}
            </span>
          </span>
        </header>
        {isShared && <Chips instances={instances} />}
        <Facts inside={inside} line={line} room={card.lines} now={row} />
        {state === 'idle' && !isApart && inside.values.length < card.lines && (
          <WaitsFor lanes={lanes} />
        )}
      </div>
      {card.disk > 0 && <Disk lane={one.lane} rows={card.disk} widthPx={card.w} />}
    </div>
  )
}

const away: ReadonlySet<string> = new Set(['absent', 'starting', 'gone'])
const isThere = ({ state }: InstanceAt): boolean => !away.has(state)

/** `×5`; `4 v1, 1 v2` while versions stand side by side. */
function howMany(there: readonly InstanceAt[]): string {
  const versions = new Set(there.map(({ version }) => version))
  if (versions.size < 2) return `×${there.length}`
  const counts = [...versions].sort().map((version) => {
    return `${there.filter((one) => one.version === version).length} ${version}`
  })
  return counts.join(', ')
}

/** States in which nothing is worked on. */
const unable: ReadonlySet<string> = new Set(['crashed', 'frozen', 'starting', 'gone'])

function wordsOf({ state, working, waiting }: InstanceAt): string {
  if (state === 'absent') return t('map.notThereYet')
  if (unable.has(state)) return t('map.state', { state })
  const words = [
    ...(state === 'slow' || state === 'draining' ? [t('map.state', { state })] : []),
    t('map.works', { working }),
    ...(waiting > 0 ? [t('map.wait', { waiting })] : []),
  ]
  return words.join(', ')
}

/** The line that runs, then values of its state, as many as there is room for. */
function Facts(props: { inside: Inside; line: string; room: number; now: number }) {
  const { inside, line, room, now } = props
  const { executing, values } = inside
  const shown = values.slice(0, room - (line === '' ? 0 : 1))
  return (
    <>
      {line !== '' && room > 0 && (
        <code className="map-line cut">
          <span>{executing!.line}</span> {line}
        </code>
      )}
      {shown.map((value) => (
        <Fact key={value.name} value={value} isNew={value.row === now} />
      ))}
    </>
  )
}

/** What wakes a service that has nothing to do. */
function WaitsFor({ lanes }: { lanes: readonly number[] }) {
  const readings = useRun((run) => run.readings)
  const links = useRun((run) => (run.rows === 0 ? 0 : run.readings.traffic.count))
  // The readings grow: their count says when there is another link.
  const names = useMemo(() => {
    const into = links === 0 ? [] : readings.traffic.all.filter(({ to }) => lanes.includes(to))
    return [...new Set(into.map(({ name }) => name))]
  }, [readings, links, lanes])
  if (names.length === 0) return null
  return <span className="map-rests cut">{t('map.waitsFor', { names: names.join(', ') })}</span>
}

function Fact({ value, isNew }: { value: StateValue; isNew: boolean }) {
  const text = typeof value.value === 'string' ? value.value : literal(value.value, 24)
  return (
    <span className={isNew ? 'map-fact new' : 'map-fact'}>
      <span className="cut">{value.name}</span>
      <b className="num cut">{text}</b>
    </span>
  )
}

function Chips({ instances }: { instances: readonly InstanceAt[] }) {
  return (
    <span className="map-chips">
      {instances.map(({ lane, name, version, state }, i) => (
        <span
          key={lane}
          className={`num ${state}${version === firstVersion ? '' : ' later'}`}
          title={[name, version, state].join(', ')}
        >
          {name.split('#')[1] ?? i + 1}
        </span>
      ))}
    </span>
  )
}
