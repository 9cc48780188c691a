import type { Fault } from '../../../app/sdk/orrery.d.ts'

/** Describes a fault for terminal output. */
export function faultText(fault: Fault): string {
  switch (fault.kind) {
    case 'crash': {
      const { when, restartAfterMs, losesDisk } = fault
      const later = restartAfterMs === undefined ? '' : `, back after ${restartAfterMs} ms`
      const recovery = `${losesDisk ? ' and loses its disk' : ''}${later}`
      if ('atMs' in when) return `${fault.target} crashes at ${when.atMs} ms${recovery}`
      if ('event' in when)
        return `${fault.target} crashes right after event ${when.event}${recovery}`
      const point = 'point' in when ? `${when.point} ${when.nth}` : `its call ${when.call}`
      return `${fault.target} crashes ${when.side} ${point}${recovery}`
    }
    case 'restart':
      return `${fault.target} is restarted at ${fault.atMs} ms`
    case 'start':
      return `${describeNewInstance(fault)} starts at ${fault.atMs} ms`
    case 'stop':
      return `${fault.target} is stopped at ${fault.atMs} ms${describeDrain(fault.drainMs)}`
    case 'pause':
      return `${fault.target} stands still, ${describeInterval(fault)}`
    case 'slow':
      return `${fault.target} is ${fault.factor} times slower, ${describeInterval(fault)}`
    case 'partition':
      return `${fault.a} and ${fault.b} are cut off, ${describeInterval(fault)}`
    case 'delay':
      return `message ${fault.nth} from ${fault.from} to ${fault.to} comes ${fault.byMs} ms later`
    case 'overtake': {
      const others = fault.by === 1 ? 'the next one' : `the next ${fault.by}`
      return `message ${fault.nth} to ${fault.to} is overtaken by ${others}`
    }
    default: {
      const what = { drop: 'is lost', duplicate: 'comes twice', deliver: 'is delivered' }
      return `message ${fault.nth} from ${fault.from} to ${fault.to} ${what[fault.kind]}`
    }
  }
}

/** Describes a new instance, such as `another shop v2 in eu`. */
const describeNewInstance = ({ service, version, place }: Extract<Fault, { kind: 'start' }>) =>
  ['another', service, version, place && `in ${place}`].filter(Boolean).join(' ')
const describeDrain = (ms = 0) => (ms === 0 ? '' : ` and has ${ms} ms to finish`)

const describeInterval = ({ fromMs, untilMs }: { fromMs: number; untilMs: number }) =>
  `from ${fromMs} to ${untilMs} ms`
