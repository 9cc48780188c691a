/** Each client shows its latest response, and a line leads to the holder that gave it. */
import type { ReplicaRequest, ReplicasData } from '../../../../../app/sdk/orrery.d.ts'
import { t } from '../../../../base/i18n/translate.ts'
import { ease, type Frame, interpolate, marginPx } from '../../frame.ts'
import { tones } from '../../parts/colors.ts'
import { ArrowHead, type Box, MessagePill, RequestDot } from '../../parts/shapes.tsx'
import { Label, measureText } from '../../parts/text.tsx'
import { getBottom, getCenterX, type ReplicasLayout } from './lay-out-replicas.ts'
import { isHarmful } from './replicas-state.ts'

const routerHeightPx = 22

interface ClientsProps {
  readonly data: ReplicasData
  readonly frame: Frame
  readonly layout: ReplicasLayout
}

export const getDotState = ({ outcome }: ReplicaRequest) =>
  outcome === 'rejected' ? 'hollow' : (outcome ?? 'normal')

export function ReplicaClients(props: ClientsProps) {
  const { data, frame, layout } = props
  const clients = [...layout.clients].map(([name, box]) => {
    const requests = data.requests.filter(({ client }) => client === name)
    const latest = requests.findLast(({ event }) => frame.has(event))
    const next = requests.find(({ event }) => !frame.has(event))
    // A response stays on screen for a moment before the next request starts to travel.
    const isLeaving =
      frame.approach(next?.event, 0.7) > 0 && (!latest || frame.depart(latest.endEvent, 0.3) === 1)
    return { name, box, latest, routed: isLeaving ? next : latest }
  })
  return (
    <>
      {clients.map(({ name, box, routed }) => {
        return routed && <Route key={name} {...props} box={box} request={routed} />
      })}
      {data.router !== undefined && (
        <>
          <rect
            x={marginPx}
            y={layout.routerY}
            width={frame.width - 2 * marginPx}
            height={routerHeightPx}
            rx={6}
            fill={tones.context.fill}
            stroke={tones.context.line}
          />
          <Label x={frame.width / 2} y={layout.routerY + 15.5} anchor="middle" maxWidth={600}>
            {data.router}
          </Label>
        </>
      )}
      {clients.map(({ name, box, latest }) => (
        <Client key={name} name={name} box={box} request={latest} frame={frame} />
      ))}
    </>
  )
}

function Route(props: ClientsProps & { box: Box; request: ReplicaRequest }) {
  const { data, frame, layout, box, request } = props
  const holder = layout.boxes.get(request.holder)
  if (holder === undefined) return null
  const hasRouter = data.router !== undefined
  const x = getCenterX(box)
  const top = hasRouter ? layout.routerY + routerHeightPx : getBottom(box)
  // Behind a load balancer, several clients can reach one holder.
  const endX = getCenterX(holder) + (hasRouter ? (x - getCenterX(holder)) * 0.12 : 0)
  const bottom = holder.y - 7
  const middle = (top + bottom) / 2
  const getPoint = (share: number) => ({
    x: interpolate(x, endX, ease(share)),
    y: interpolate(top, bottom, 1.5 * (1 - share) * share + share ** 3),
  })
  const isAnswered = frame.has(request.endEvent)
  if (isAnswered && !request.outcome && frame.getOutage(request.holder) === 'crash') return null
  const tone = isAnswered && isHarmful(request) ? 'failure' : (request.tone ?? 'subject')
  const there = frame.approach(request.event, 0.7)
  const back = frame.depart(request.endEvent, 0.5)
  return (
    <>
      <path
        d={`M${x} ${getBottom(box)}V${top}C${x} ${middle} ${endX} ${middle} ${endX} ${bottom}`}
        stroke={tones[tone].line}
        strokeWidth={1.5}
      />
      <ArrowHead x={endX} y={holder.y} angle={90} tone={tone} />
      {!isAnswered && hasRouter && (
        <RequestDot event={request.event} {...getPoint(there)} tone={tone} />
      )}
      {!isAnswered && !hasRouter && (
        <MessagePill
          event={request.event}
          x={getPoint(there).x}
          y={interpolate(top + 13, holder.y - 20, there)}
          text={request.text}
          tone={tone}
        />
      )}
      {isAnswered && back < 1 && (
        <RequestDot
          event={request.event}
          {...getPoint(0.8 * (1 - back))}
          tone={tone}
          state={getDotState(request)}
        />
      )}
    </>
  )
}

function Client(props: {
  name: string
  box: Box
  request: ReplicaRequest | undefined
  frame: Frame
}) {
  const { name, box, request, frame } = props
  const isAnswered = frame.has(request?.endEvent)
  const isHarmed = isAnswered && isHarmful(request!)
  const nameWidth = Math.min(box.width * 0.45, measureText(name, { size: 14, isBold: true }))
  const y = box.y + box.height / 2 + 5
  return (
    <>
      <rect
        {...box}
        rx={box.height / 2}
        fill="var(--paper)"
        stroke={tones[isHarmed ? 'failure' : 'context'].line}
        strokeWidth={1.25}
      />
      <Label x={box.x + 14} y={y} size={14} isBold maxWidth={nameWidth + 1}>
        {name}
      </Label>
      {request && (
        <Label
          x={box.x + box.width - 14}
          y={y}
          anchor="end"
          isBold={isHarmed}
          ink={isHarmed ? 'failure' : isAnswered ? 'strong' : 'faint'}
          maxWidth={box.width - nameWidth - 36}
        >
          {isAnswered ? request.reply : t('replicasFigure.waiting')}
        </Label>
      )}
    </>
  )
}
