/** Faults as sentences. */
import type { Fault } from '../../app/sdk/orrery.d.ts'
import { t } from '../i18n/translate.ts'

// A number and its unit stay on one line.
/** How long something lasts: `300 ms`, `1.5 s`. */
export const lasting = (ms: number): string => (ms < 1_000 ? `${ms}\u00a0ms` : seconds(ms))
const seconds = (ms: number) => `${Number((ms / 1_000).toFixed(3))}\u00a0s`
const during = ({ fromMs, untilMs }: { fromMs: number; untilMs: number }) =>
  t('faults.during', { from: seconds(fromMs), until: seconds(untilMs) })
const message = ({ nth, from, to }: { nth: number; from: string; to: string }) =>
  t('faults.message', { nth, from, to })
const another = ({ service, version, place }: Extract<Fault, { kind: 'start' }>) => {
  const name = [service, version].filter(Boolean).join(' ')
  return place ? t('faults.anotherIn', { name, place }) : t('faults.another', { name })
}

/** What crashes when: `order crashes before its 5th publish`. */
function crashText({ target, when }: Extract<Fault, { kind: 'crash' }>): string {
  if ('atMs' in when) return t('faults.crashAt', { target, at: seconds(when.atMs) })
  if ('event' in when) return t('faults.crashAfterEvent', { target, event: when.event })
  const { side } = when
  if ('call' in when) return t('faults.crashAtCall', { target, side, nth: when.call })
  return t('faults.crashAtPoint', { target, side, nth: when.nth, point: when.point })
}

/** A fault in words: `order crashes before its 5th publish, back after 0.3 s`. */
export function faultText(fault: Fault): string {
  switch (fault.kind) {
    case 'crash': {
      const { restartAfterMs, losesDisk } = fault
      const disk = losesDisk ? t('faults.andLosesItsDisk') : ''
      const back =
        restartAfterMs === undefined
          ? ''
          : t('faults.backAfter', { after: lasting(restartAfterMs) })
      return crashText(fault) + disk + back
    }
    case 'restart':
      return t('faults.restart', { target: fault.target, at: seconds(fault.atMs) })
    case 'start':
      return t('faults.start', { another: another(fault), at: seconds(fault.atMs) })
    case 'stop':
      return t('faults.stop', { target: fault.target, at: seconds(fault.atMs) })
    case 'pause':
      return t('faults.pause', { target: fault.target, during: during(fault) })
    case 'slow': {
      const { target, factor } = fault
      return t('faults.slow', { target, factor, during: during(fault) })
    }
    case 'partition':
      return t('faults.partition', { a: fault.a, b: fault.b, during: during(fault) })
    case 'drop':
      return t('faults.drop', { message: message(fault) })
    case 'duplicate':
      return t('faults.duplicate', { message: message(fault) })
    case 'deliver':
      return t('faults.deliver', { message: message(fault) })
    case 'delay':
      return t('faults.delay', { message: message(fault), by: lasting(fault.byMs) })
    case 'overtake':
      return t('faults.overtake', { nth: fault.nth, to: fault.to, by: fault.by })
  }
}
