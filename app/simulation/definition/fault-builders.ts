/** The SDK functions that describe faults. Each one returns plain data. */

import type { FaultKind } from '../../model/sdk/fault-kinds.ts'
import type * as Sdk from '../../model/sdk/orrery.d.ts'
import type {
  ClockSkew,
  CrashOptions,
  Fault,
  HeldStep,
  HoldOptions,
  OverlapOptions,
  StartOptions,
} from '../../model/sdk/orrery.d.ts'

const crash = (target: string) => {
  const atCrashPoint =
    (side: 'before' | 'after') =>
    (point: string, nth = 1, options: CrashOptions = {}): Fault => ({
      kind: 'crash',
      target,
      when: { side, point, nth },
      ...options,
    })
  const atCallNumber =
    (side: 'before' | 'after') =>
    (call: number, options: CrashOptions = {}): Fault => ({
      kind: 'crash',
      target,
      when: { side, call },
      ...options,
    })
  return {
    at: (atMs: number, options: CrashOptions = {}): Fault => ({
      kind: 'crash',
      target,
      when: { atMs },
      ...options,
    }),
    before: atCrashPoint('before'),
    after: atCrashPoint('after'),
    beforeCall: atCallNumber('before'),
    afterCall: atCallNumber('after'),
    afterEvent: (event: number, options: CrashOptions = {}): Fault => ({
      kind: 'crash',
      target,
      when: { event },
      ...options,
    }),
  }
}

/** Creates the `.from(ms).until(ms)` builder for a fault that has a duration. */
function during(rest: Record<string, unknown>) {
  return {
    from: (fromMs: number) => ({
      until: (untilMs: number): Fault => ({ fromMs, untilMs, ...rest }) as Fault,
    }),
  }
}

/** A type error in `Pick` means that `orrery.d.ts` does not declare a function for a fault kind. */
export const faultBuilders: Pick<typeof Sdk, FaultKind> = {
  crash,
  restart: (target: string) => ({
    at: (atMs: number): Fault => ({ kind: 'restart', target, atMs }),
  }),
  start: (service: string, options: StartOptions = {}) => ({
    at: (atMs: number): Fault => ({ kind: 'start', service, atMs, ...options }),
  }),
  stop: (target: string, options: { drainMs?: number } = {}) => ({
    at: (atMs: number): Fault => ({ kind: 'stop', target, atMs, ...options }),
  }),
  pause: (target: string) => during({ kind: 'pause', target }),
  slow: (target: string, factor: number) => during({ kind: 'slow', target, factor }),
  skew: (target: string, change: ClockSkew) => ({
    at: (atMs: number): Fault => ({ kind: 'skew', target, atMs, ...change }),
  }),
  partition: (a: string, b: string) => during({ kind: 'partition', a, b }),
  drop: (from: string, to: string, nth: number): Fault => ({ kind: 'drop', from, to, nth }),
  duplicate: (from: string, to: string, nth: number): Fault => ({
    kind: 'duplicate',
    from,
    to,
    nth,
  }),
  delay: (from: string, to: string, nth: number, byMs: number): Fault => ({
    kind: 'delay',
    from,
    to,
    nth,
    byMs,
  }),
  deliver: (from: string, to: string, nth: number): Fault => ({ kind: 'deliver', from, to, nth }),
  overlap: (target: string, options?: OverlapOptions): Fault => ({
    kind: 'overlap',
    target,
    ...options,
  }),
  hold: (step: HeldStep, event: number, forMs: number, options?: HoldOptions): Fault => ({
    kind: 'hold',
    step,
    event,
    forMs,
    ...options,
  }),
  overtake: (to: string, nth: number, by: number, withinMs?: number): Fault => ({
    kind: 'overtake',
    to,
    nth,
    by,
    ...(withinMs === undefined ? {} : { withinMs }),
  }),
}
