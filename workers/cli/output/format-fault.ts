/** Faults as sentences, for the terminal. */
import type { Fault } from '../../../app/sdk/orrery.d.ts'

/** A fault in words. */
export function faultText(fault: Fault): string {
  switch (fault.kind) {
    case 'crash': {
      const { when, restartAfterMs, losesDisk } = fault
      const later = restartAfterMs === undefined ? '' : `, back after ${restartAfterMs} ms`
      const back = `${losesDisk ? ' and loses its disk' : ''}${later}`
      if ('atMs' in when) return `${fault.target} crashes at ${when.atMs} ms${back}`
      if ('event' in when) return `${fault.target} crashes right after event ${when.event}${back}`
      const point = 'point' in when ? `${when.point} ${when.nth}` : `its call ${when.call}`
      return `${fault.target} crashes ${when.side} ${point}${back}`
    }
    case 'restart':
      return `${fault.target} is restarted at ${fault.atMs} ms`
    case 'start':
      return `${another(fault)} starts at ${fault.atMs} ms`
    case 'stop':
      return `${fault.target} is stopped at ${fault.atMs} ms${drained(fault.drainMs)}`
    case 'pause':
      return `${fault.target} stands still, ${between(fault)}`
    case 'slow':
      return `${fault.target} is ${fault.factor} times slower, ${between(fault)}`
    case 'partition':
      return `${fault.a} and ${fault.b} are cut off, ${between(fault)}`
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

/** A new instance, as far as it is said which: `another shop v2 in eu`. */
const another = ({ service, version, place }: Extract<Fault, { kind: 'start' }>) =>
  ['another', service, version, place && `in ${place}`].filter(Boolean).join(' ')
const drained = (ms = 0) => (ms === 0 ? '' : ` and has ${ms} ms to finish`)

const between = ({ fromMs, untilMs }: { fromMs: number; untilMs: number }) =>
  `from ${fromMs} to ${untilMs} ms`
