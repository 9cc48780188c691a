import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import { t } from '../../base/i18n/translate.ts'

// A no-break space keeps a number and its unit on one line.
/** Formats a duration, such as `300 ms` or `1.5 s`. */
export const formatFaultDuration = (ms: number): string =>
  ms < 1_000 ? `${ms}\u00a0ms` : formatSeconds(ms)
export const formatSeconds = (ms: number) => `${Number((ms / 1_000).toFixed(3))}\u00a0s`
const formatInterval = ({ fromMs, untilMs }: { fromMs: number; untilMs: number }) =>
  t('faults.during', { from: formatSeconds(fromMs), until: formatSeconds(untilMs) })
const formatMessage = ({ nth, from, to }: { nth: number; from: string; to: string }) =>
  t('faults.message', { nth, from, to })
const formatNewInstance = ({ service, version, place }: Extract<Fault, { kind: 'start' }>) => {
  const name = [service, version].filter(Boolean).join(' ')
  return place ? t('faults.anotherIn', { name, place }) : t('faults.another', { name })
}

/** Describes the target and trigger of a crash. */
function formatCrash({ target, when }: Extract<Fault, { kind: 'crash' }>): string {
  if ('atMs' in when) return t('faults.crashAt', { target, at: formatSeconds(when.atMs) })
  if ('event' in when) return t('faults.crashAfterEvent', { target, event: when.event })
  const { side } = when
  if ('call' in when) return t('faults.crashAtCall', { target, side, nth: when.call })
  return t('faults.crashAtPoint', { target, side, nth: when.nth, point: when.point })
}

/** Describes a fault in the user's language, such as `order crashes before its 5th publish`. */
export function formatFaultDescription(fault: Fault): string {
  switch (fault.kind) {
    case 'crash': {
      const { restartAfterMs, losesDisk } = fault
      const disk = losesDisk ? t('faults.withDiskLoss') : ''
      const back =
        restartAfterMs === undefined
          ? ''
          : t('faults.restartsAfter', { after: formatFaultDuration(restartAfterMs) })
      return formatCrash(fault) + (fault.silent ? t('faults.silently') : '') + disk + back
    }
    case 'restart':
      return t('faults.restart', { target: fault.target, at: formatSeconds(fault.atMs) })
    case 'start':
      return t('faults.start', { another: formatNewInstance(fault), at: formatSeconds(fault.atMs) })
    case 'stop':
      return t('faults.stop', { target: fault.target, at: formatSeconds(fault.atMs) })
    case 'pause': {
      const { target, after, fromMs, untilMs } = fault
      if (after === undefined) return t('faults.pause', { target, during: formatInterval(fault) })
      const duration = formatFaultDuration(untilMs - fromMs)
      return t('faults.pauseAtPoint', { target, duration, ...after })
    }
    case 'slow': {
      const { target, factor } = fault
      return t('faults.slow', { target, factor, during: formatInterval(fault) })
    }
    case 'skew': {
      const { target, stepMs = 0, driftPpm = 0 } = fault
      const getSign = (value: number) => (value === 0 ? 'none' : value < 0 ? 'minus' : 'plus')
      const step = t('faults.clockStep', {
        sign: getSign(stepMs),
        by: formatFaultDuration(Math.abs(stepMs)),
      })
      const drift = t('faults.clockDrift', { sign: getSign(driftPpm), ppm: Math.abs(driftPpm) })
      const parts = driftPpm === 0 && stepMs !== 0 ? 'step' : stepMs === 0 ? 'drift' : 'both'
      return t('faults.skew', { target, at: formatSeconds(fault.atMs), parts, step, drift })
    }
    case 'partition':
      if (fault.a === '*' || fault.b === '*') {
        const target = fault.a === '*' ? fault.b : fault.a
        return t('faults.isolation', { target, during: formatInterval(fault) })
      }
      return t('faults.partition', { a: fault.a, b: fault.b, during: formatInterval(fault) })
    case 'drop':
      return t('faults.drop', { message: formatMessage(fault) })
    case 'duplicate':
      return t('faults.duplicate', { message: formatMessage(fault) })
    case 'deliver':
      return t('faults.deliver', { message: formatMessage(fault) })
    case 'delay':
      return t('faults.delay', {
        message: formatMessage(fault),
        by: formatFaultDuration(fault.byMs),
      })
    case 'overlap': {
      const { target, commitWindowMs = 0, commitDelayMs = commitWindowMs, holds = [] } = fault
      const tables = [...new Set(holds.map(({ table }) => table))].join(', ')
      if (tables !== '') return t('faults.overlapWithHolds', { target, tables })
      return commitDelayMs === 0
        ? t('faults.overlap', { target })
        : t('faults.overlapWithDelay', { target, by: formatFaultDuration(commitDelayMs) })
    }
    case 'hold': {
      const { step, event, forMs, endsLoad, endsLoadAtMs = 0 } = fault
      const hold = t('faults.hold', { step, event, by: formatFaultDuration(forMs) })
      return endsLoad === undefined
        ? hold
        : t('faults.holdAndEnd', { hold, load: endsLoad, at: formatSeconds(endsLoadAtMs) })
    }
    case 'overtake':
      return t('faults.overtake', { nth: fault.nth, to: fault.to, by: fault.by })
  }
}
