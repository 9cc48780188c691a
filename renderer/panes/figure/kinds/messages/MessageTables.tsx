/** Tables and topics side by side, so that one line follows one item through all of them. */
import { t } from '../../../../base/i18n/translate.ts'
import { clamp, interpolate } from '../../frame.ts'
import { RowCell } from '../../parts/cells.tsx'
import type { Tone } from '../../parts/colors.ts'
import { Arrow } from '../../parts/lines.tsx'
import { Cell } from '../../parts/shapes.tsx'
import { Label, Title } from '../../parts/text.tsx'
import type { Stay } from './follow-messages.ts'
import { type Board, getOwnEvent, hops, type PlacedBox } from './MessagePlaces.tsx'

export const isTable = (place: PlacedBox | undefined): boolean =>
  place?.shape === 'table' || place?.shape === 'topic'

export function getTone({ status, tone }: Stay, place: PlacedBox): Tone {
  if (status === undefined) return tone ?? place.tone ?? 'subject'
  return status === 'done' ? 'context' : 'failure'
}

const titleHeight = 26
const footerHeight = 18

/** The lines scroll as items arrive, until the anchor would leave the middle. */
export function chooseLines(ids: readonly string[], count: number, anchor?: string): string[] {
  const index = anchor === undefined ? -1 : ids.indexOf(anchor)
  const limit = index < 0 ? ids.length : index - Math.floor(count / 2)
  const first = Math.max(0, Math.min(ids.length - count, limit))
  return ids.slice(first, first + count)
}

export function MessageTables(board: Board) {
  const { data, frame, places } = board
  const tables = [...places.values()].filter(isTable)
  if (tables.length === 0) return null
  const { area } = tables[0]!
  const stays = board.stays.filter(({ place }) => isTable(places.get(place)))
  const past = stays.filter(({ event }) => frame.has(event))
  const ids = [...new Set(past.map(({ id }) => id))]
  const room = area.height - titleHeight - footerHeight
  const count = clamp(Math.floor(room / 27), 1, tables[0]!.rows ?? 9)
  const pitch = Math.min(42, room / count)
  const focus = past.find(({ event }) => frame.isFocus(event))?.id
  const lines = chooseLines(ids, count, focus ?? data.featured)
  return (
    <>
      {tables.map(({ name, title, area: { x, y, width } }) => (
        <Title key={name} x={x + 2} y={y + 15} maxWidth={width}>
          {title ?? name}
        </Title>
      ))}
      {lines.flatMap((id, line) => {
        const y = area.y + titleHeight + (line + 0.5) * pitch
        const height = Math.min(30, pitch - 4)
        return tables.map((place) => {
          const own = stays.filter((stay) => stay.id === id && stay.place === place.name)
          const stay = own.findLast(({ event }) => frame.has(event))
          const next = own.find(({ event }) => !frame.has(event))
          return (
            <g key={`${id} ${place.name}`} data-key={id}>
              <Link {...board} {...{ place, stay, next, y }} />
              {stay && !frame.has(stay.endEvent) && (
                <Entry
                  event={getOwnEvent(board, stay)}
                  {...{ place, stay, y, height }}
                  isFocus={id === focus}
                />
              )}
            </g>
          )
        })
      })}
      {ids.length > lines.length && (
        <Label x={area.x + 2} y={area.y + area.height - 3} ink="faint">
          {t('messagesFigure.others', { count: ids.length - lines.length })}
        </Label>
      )}
    </>
  )
}

function Entry(props: {
  event: number
  place: PlacedBox
  stay: Stay
  y: number
  height: number
  isFocus: boolean
}) {
  const { place, stay, y, height, isFocus } = props
  const { id, note = '', status } = stay
  const box = { x: place.area.x, y: y - height / 2, width: place.area.width, height }
  const isFailure = status === 'missing' || status === 'wrong'
  const tone = getTone(stay, place)
  const radius = place.shape === 'topic' ? height / 2 : 2
  const text = status === 'missing' ? '?' : id
  return (
    <RowCell
      event={props.event}
      {...box}
      {...{ tone, radius, text, note }}
      state={status === 'missing' ? 'missing' : 'normal'}
      isFocus={isFocus && !isFailure}
      isMono
      noteStyle={{ isBold: isFailure }}
    />
  )
}

/** The arrow that brought an item from another table. It is broken if the item never arrived. */
function Link(
  props: Board & { place: PlacedBox; stay: Stay | undefined; next: Stay | undefined; y: number },
) {
  const { frame, places, place, stay, next, y } = props
  const source = places.get(stay?.from ?? next?.from ?? '')
  if (source === undefined || !isTable(source) || source.area.x >= place.area.x) return null
  const [left, right] = [source.area.x + source.area.width + 3, place.area.x - 3]
  const canLeave = props.stays.some(
    (other) =>
      other.place === next?.from && other.id === next.id && !other.tone && frame.has(other.event),
  )
  const share = canLeave && !next?.status && !stay?.tone ? frame.approach(next?.event, hops) : 0
  const x = interpolate(left + 8, right - 8, share)
  const isMissing = stay?.status === 'missing'
  return (
    <>
      {stay && (
        <Arrow
          from={{ x: left, y }}
          to={{ x: right, y }}
          width={1}
          {...(isMissing && { tone: 'failure', isDashed: true, lostAt: 0.5 })}
        />
      )}
      {share > 0 && <Cell x={x - 10} y={y - 6} width={20} height={12} radius={6} tone="other" />}
    </>
  )
}
