/** Faults in the words of `lab.ts`, to be copied there: `crash('order').before('publish', 5)`. */
import type { Fault } from '../../app/sdk/orrery.d.ts'

/** A fault as a lab's author writes it. Evaluated, it is the same fault. */
export function faultCode(fault: Fault): string {
  switch (fault.kind) {
    case 'crash':
      return `crash(${text(fault.target)}).${moment(fault)}`
    case 'restart':
      return `restart(${text(fault.target)}).at(${number(fault.atMs)})`
    case 'start':
      return `start(${text(fault.service)}${options(fault, ['version', 'place'])}).at(${number(fault.atMs)})`
    case 'stop':
      return `stop(${text(fault.target)}${options(fault, ['drainMs'])}).at(${number(fault.atMs)})`
    case 'pause':
      return `pause(${text(fault.target)})${during(fault)}`
    case 'slow':
      return `slow(${text(fault.target)}, ${number(fault.factor)})${during(fault)}`
    case 'partition':
      return `partition(${text(fault.a)}, ${text(fault.b)})${during(fault)}`
    case 'delay':
      return `delay(${message(fault)}, ${number(fault.byMs)})`
    case 'drop':
    case 'duplicate':
    case 'deliver':
      return `${fault.kind}(${message(fault)})`
    case 'overtake': {
      const { to, nth, by, withinMs } = fault
      const within = withinMs === undefined ? '' : `, ${number(withinMs)}`
      return `overtake(${text(to)}, ${number(nth)}, ${number(by)}${within})`
    }
  }
}

/** Those of these settings that a fault has, as a last argument. */
function options(fault: Fault, names: readonly string[]): string {
  const own = Object.entries(fault).filter(([name]) => names.includes(name))
  const written = own.map(([name, value]) => {
    return `${name}: ${typeof value === 'number' ? number(value) : text(String(value))}`
  })
  return written.length === 0 ? '' : `, { ${written.join(', ')} }`
}

type Crash = Extract<Fault, { kind: 'crash' }>

function moment({ when, restartAfterMs, losesDisk }: Crash): string {
  const set = [
    restartAfterMs === undefined ? [] : `restartAfterMs: ${number(restartAfterMs)}`,
    losesDisk === undefined ? [] : `losesDisk: ${losesDisk}`,
  ].flat()
  const options = set.length === 0 ? '' : `, { ${set.join(', ')} }`
  if ('atMs' in when) return `at(${number(when.atMs)}${options})`
  if ('event' in when) return `afterEvent(${number(when.event)}${options})`
  if ('call' in when) return `${when.side}Call(${number(when.call)}${options})`
  const nth = when.nth === 1 && options === '' ? '' : `, ${number(when.nth)}`
  return `${when.side}(${text(when.point)}${nth}${options})`
}

function during({ fromMs, untilMs }: { fromMs: number; untilMs: number }): string {
  return `.from(${number(fromMs)}).until(${number(untilMs)})`
}

function message({ from, to, nth }: { from: string; to: string; nth: number }): string {
  return `${text(from)}, ${text(to)}, ${number(nth)}`
}

/** A text in quotes; what could end it or the line is escaped. */
function text(value: string): string {
  const inside = JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"')
  return `'${inside.replaceAll("'", "\\'").replace(/[\u2028\u2029]/g, escaped)}'`
}

const escaped = (sign: string) => `\\u${sign.charCodeAt(0).toString(16)}`

/** A number, its thousands apart as the labs write them. */
function number(value: number): string {
  const digits = String(value)
  return /^\d{4,}$/.test(digits) ? digits.replace(/\B(?=(\d{3})+$)/g, '_') : digits
}

/** The `faults` of a scenario, with the import it needs. */
export function faultsCode(faults: readonly Fault[]): string {
  if (faults.length === 0) return 'faults: [],'
  const words = [...new Set(faults.map(({ kind }) => kind))].sort().join(', ')
  const lines = faults.map((fault) => `  ${faultCode(fault)},`)
  return [`// import { ${words} } from 'orrery'`, 'faults: [', ...lines, '],'].join('\n')
}
