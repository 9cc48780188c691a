/** A service or a queue in which every item has a fixed position, so that a gap stands out. */
import { t } from '../../../../base/i18n/translate.ts'
import { clamp } from '../../frame.ts'
import { TextCell } from '../../parts/cells.tsx'
import { InstanceBox, MachineOutline } from '../../parts/machines.tsx'
import { formatInstance, Label, measureText, Title } from '../../parts/text.tsx'
import { findNote, getHost, getOwnEvent, listPresent, type PlaceProps } from './MessagePlaces.tsx'
import { getTone } from './MessageTables.tsx'

const headerHeight = 30

export function MessageSlots(props: PlaceProps) {
  const { frame, place } = props
  const { area, name, shape, ids = [], title = formatInstance(name) } = place
  const present = listPresent(props)
  const count = present.filter(({ status }) => status === undefined).length
  const waiting = shape === 'queue' && t('messagesFigure.waiting', { count })
  const note = findNote(props)?.text ?? place.detail ?? (waiting || '')
  const [width, height] = [area.width - 16, area.height - headerHeight - 5]
  const maxRows = Math.max(1, Math.floor(height / 21))
  const rows = clamp(Math.ceil(ids.length / Math.floor(width / 29)), 1, maxRows)
  const columns = Math.ceil(ids.length / rows)
  const [pitchX, pitchY] = [width / columns, Math.min(32, height / rows)]
  const top = area.y + headerHeight + (height - rows * pitchY) / 2
  const slots = ids.map((id, i) => {
    const x = area.x + 9.5 + (i % columns) * pitchX
    const y = top + 1.5 + Math.floor(i / columns) * pitchY
    const box = { x, y, width: pitchX - 3, height: pitchY - 3 }
    const stay = present.findLast((other) => other.id === id)
    // A message is a pill, and a stored row has square corners.
    const radius = shape === 'queue' || stay?.attempt !== undefined ? 11 : 2
    if (stay === undefined) return <rect key={id} {...box} rx={radius} stroke="var(--line)" />
    const tone = getTone(stay, place)
    return (
      <TextCell
        key={id}
        event={getOwnEvent(props, stay)}
        {...box}
        {...{ tone, radius }}
        state={stay.status === 'missing' ? 'missing' : 'normal'}
        isFocus={frame.isFocus(stay.event) && tone !== 'failure'}
        text={id}
        ink={tone === 'context' ? 'faint' : undefined}
        isMono
      />
    )
  })
  if (shape === 'service') {
    return (
      <InstanceBox {...area} {...{ frame, name, title, note }}>
        {slots}
      </InstanceBox>
    )
  }
  const titleWidth = measureText(title, { size: 14, isBold: true })
  return (
    <>
      <MachineOutline {...area} frame={frame} name={getHost(place)} radius={6} fill="none" />
      <Title x={area.x + 10} y={area.y + 21} maxWidth={width}>
        {title}
      </Title>
      <Label x={area.x + area.width - 9} y={area.y + 21} anchor="end" maxWidth={width - titleWidth}>
        {note}
      </Label>
      {slots}
    </>
  )
}
