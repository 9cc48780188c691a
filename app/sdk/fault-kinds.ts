import type { Fault } from './orrery.d.ts'

/** All fault kinds. Each kind is also the name of the SDK function that creates the fault. */
export const faultKinds: readonly Fault['kind'][] = [
  'crash',
  'restart',
  'start',
  'stop',
  'pause',
  'slow',
  'partition',
  'drop',
  'duplicate',
  'delay',
  'deliver',
  'overtake',
]
