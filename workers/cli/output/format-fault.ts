import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import { describeClockSkew } from '../../../app/model/trace/text/describe-clock-skew.ts'

/** Describes a fault for terminal output. */
export function formatFaultForTerminal(fault: Fault): string {
  switch (fault.kind) {
    case 'crash': {
      const { when, restartAfterMs, losesDisk } = fault
      const restartSuffix =
        restartAfterMs === undefined ? '' : ` and restarts after ${restartAfterMs} ms`
      const recovery = `${fault.silent ? ' silently' : ''}${losesDisk ? ' with disk loss' : ''}${restartSuffix}`
      if ('atMs' in when) return `${fault.target} crashes at ${when.atMs} ms${recovery}`
      if ('event' in when)
        return `${fault.target} crashes right after event ${when.event}${recovery}`
      const point = 'point' in when ? describePoint(when) : `SDK call ${when.call}`
      return `${fault.target} crashes ${when.side} ${point}${recovery}`
    }
    case 'restart':
      return `${fault.target} is restarted at ${fault.atMs} ms`
    case 'start':
      return `${describeNewInstance(fault)} starts at ${fault.atMs} ms`
    case 'stop':
      return `${fault.target} is stopped at ${fault.atMs} ms${describeDrain(fault.drainMs)}`
    case 'pause':
      if (fault.after === undefined) return `${fault.target} is paused ${describeInterval(fault)}`
      return `${fault.target} is paused for ${fault.untilMs - fault.fromMs} ms after ${describePoint(fault.after)}`
    case 'slow':
      return `${fault.target} is ${fault.factor} times slower ${describeInterval(fault)}`
    case 'skew':
      return `the clock of ${fault.target} ${describeClockSkew(fault)} at ${fault.atMs} ms`
    case 'partition':
      return `${fault.a} and ${fault.b} are partitioned ${describeInterval(fault)}`
    case 'delay':
      return `message ${fault.nth} from ${fault.from} to ${fault.to} is delayed by ${fault.byMs} ms`
    case 'overlap': {
      const { target, commitDelayMs, commitWindowMs, holds = [] } = fault
      const delay = commitDelayMs ? `, and some commits are delayed by ${commitDelayMs} ms` : ''
      const window = commitWindowMs ? `, and each write commits ${commitWindowMs} ms later` : ''
      const tables = [...new Set(holds.map(({ table }) => table))].join(', ')
      const held = tables && `, and some writes to ${tables} commit late`
      return `transactions overlap in ${target}${held || delay || window}`
    }
    case 'hold': {
      const steps = {
        start: 'request',
        message: 'message',
        result: 'result',
        commit: 'commit',
        row: 'second row',
      }
      const { step, event, forMs, endsLoad, endsLoadAtMs = 0 } = fault
      const end =
        endsLoad === undefined ? '' : `, and no ${endsLoad} is sent after ${endsLoadAtMs} ms`
      return `the ${steps[step]} of event ${event} is held for ${forMs} ms${end}`
    }
    case 'overtake': {
      const others = fault.by === 1 ? 'the next message' : `the next ${fault.by} messages`
      return `message ${fault.nth} to ${fault.to} is overtaken by ${others}`
    }
    case 'drop':
    case 'duplicate':
    case 'deliver': {
      const what = { drop: 'is dropped', duplicate: 'is duplicated', deliver: 'is delivered' }
      return `message ${fault.nth} from ${fault.from} to ${fault.to} ${what[fault.kind]}`
    }
    default:
      // A lab is not type-checked when it runs, so it can contain a fault of an unknown kind.
      return JSON.stringify(fault satisfies never)
  }
}

/** A detail of several words follows the number, as in `query 2 (insert into orders)`. */
function describePoint({ point, nth }: { point: string; nth: number }): string {
  const [, kind, detail] = /^(\w+):(.* .*)$/.exec(point) ?? []
  return detail === undefined ? `${point} ${nth}` : `${kind} ${nth} (${detail})`
}

/** Describes a new instance, such as `a new instance of shop v2 in eu`. */
const describeNewInstance = ({ service, version, place }: Extract<Fault, { kind: 'start' }>) =>
  ['a new instance of', service, version, place && `in ${place}`].filter(Boolean).join(' ')
const describeDrain = (ms = 0) => (ms === 0 ? '' : ` with ${ms} ms to drain`)

const describeInterval = ({ fromMs, untilMs }: { fromMs: number; untilMs: number }) =>
  `from ${fromMs} to ${untilMs} ms`
