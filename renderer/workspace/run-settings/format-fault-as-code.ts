/** Formats faults as source code for `lab.ts`, such as `crash('order').before('publish', 5)`. */
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'

/** Returns an expression that evaluates to the same fault. */
export function formatFaultAsCode(fault: Fault): string {
  switch (fault.kind) {
    case 'crash':
      return `crash(${quote(fault.target)}).${formatCrashTrigger(fault)}`
    case 'restart':
      return `restart(${quote(fault.target)}).at(${formatNumber(fault.atMs)})`
    case 'start':
      return `start(${quote(fault.service)}${formatOptions(fault, ['version', 'place'])}).at(${formatNumber(fault.atMs)})`
    case 'stop':
      return `stop(${quote(fault.target)}${formatOptions(fault, ['drainMs'])}).at(${formatNumber(fault.atMs)})`
    case 'pause':
      if (fault.after !== undefined) return JSON.stringify(fault)
      return `pause(${quote(fault.target)})${formatInterval(fault)}`
    case 'slow':
      return `slow(${quote(fault.target)}, ${formatNumber(fault.factor)})${formatInterval(fault)}`
    case 'skew':
      return `skew(${quote(fault.target)}${formatOptions(fault, ['stepMs', 'driftPpm']) || ', {}'}).at(${formatNumber(fault.atMs)})`
    case 'partition':
      return `partition(${quote(fault.a)}, ${quote(fault.b)})${formatInterval(fault)}`
    case 'delay':
      return `delay(${formatMessageArgs(fault)}, ${formatNumber(fault.byMs)})`
    case 'drop':
    case 'duplicate':
    case 'deliver':
      return `${fault.kind}(${formatMessageArgs(fault)})`
    case 'overlap':
      return `overlap(${quote(fault.target)}${formatOptions(fault, ['commitDelayMs', 'commitWindowMs', 'holds'])})`
    case 'hold':
      return `hold(${quote(fault.step)}, ${formatNumber(fault.event)}, ${formatNumber(fault.forMs)}${formatOptions(fault, ['endsLoad', 'endsLoadAtMs'])})`
    case 'overtake': {
      const { to, nth, by, withinMs } = fault
      const within = withinMs === undefined ? '' : `, ${formatNumber(withinMs)}`
      return `overtake(${quote(to)}, ${formatNumber(nth)}, ${formatNumber(by)}${within})`
    }
  }
}

/** Formats those of the named options that the fault has as a trailing argument. */
function formatOptions(fault: Fault, names: readonly string[]): string {
  const present = Object.entries(fault).filter(([name]) => names.includes(name))
  const entries = present.map(([name, value]) => {
    if (Array.isArray(value)) return `${name}: ${JSON.stringify(value)}`
    return `${name}: ${typeof value === 'number' ? formatNumber(value) : quote(String(value))}`
  })
  return entries.length === 0 ? '' : `, { ${entries.join(', ')} }`
}

type Crash = Extract<Fault, { kind: 'crash' }>

function formatCrashTrigger(crash: Crash): string {
  const { when, restartAfterMs, losesDisk, silent, afterResponse } = crash
  const set = [
    restartAfterMs === undefined ? [] : `restartAfterMs: ${formatNumber(restartAfterMs)}`,
    losesDisk === undefined ? [] : `losesDisk: ${losesDisk}`,
    silent === undefined ? [] : `silent: ${silent}`,
    afterResponse === undefined ? [] : `afterResponse: ${JSON.stringify(afterResponse)}`,
  ].flat()
  const optionsArg = set.length === 0 ? '' : `, { ${set.join(', ')} }`
  if ('atMs' in when) return `at(${formatNumber(when.atMs)}${optionsArg})`
  if ('event' in when) return `afterEvent(${formatNumber(when.event)}${optionsArg})`
  if ('call' in when) return `${when.side}Call(${formatNumber(when.call)}${optionsArg})`
  const nth = when.nth === 1 && optionsArg === '' ? '' : `, ${formatNumber(when.nth)}`
  return `${when.side}(${quote(when.point)}${nth}${optionsArg})`
}

function formatInterval({ fromMs, untilMs }: { fromMs: number; untilMs: number }): string {
  return `.from(${formatNumber(fromMs)}).until(${formatNumber(untilMs)})`
}

function formatMessageArgs({ from, to, nth }: { from: string; to: string; nth: number }): string {
  return `${quote(from)}, ${quote(to)}, ${formatNumber(nth)}`
}

/** Returns a single-quoted string literal, with quotes and line terminators escaped. */
function quote(value: string): string {
  const inside = JSON.stringify(value).slice(1, -1).replaceAll('\\"', '"')
  return `'${inside.replaceAll("'", "\\'").replace(/[\u2028\u2029]/g, escapeCharacter)}'`
}

const escapeCharacter = (character: string) => `\\u${character.charCodeAt(0).toString(16)}`

/** Formats a number with `_` as the thousands separator. */
function formatNumber(value: number): string {
  const digits = String(value)
  return /^\d{4,}$/.test(digits) ? digits.replace(/\B(?=(\d{3})+$)/g, '_') : digits
}

/** Returns a scenario's `faults` property, with a comment that lists the required imports. */
export function formatFaultListAsCode(faults: readonly Fault[]): string {
  if (faults.length === 0) return 'faults: [],'
  const imports = [...new Set(faults.map(({ kind }) => kind))].sort().join(', ')
  const lines = faults.map((fault) => `  ${formatFaultAsCode(fault)},`)
  return [`// import { ${imports} } from 'orrery'`, 'faults: [', ...lines, '],'].join('\n')
}
