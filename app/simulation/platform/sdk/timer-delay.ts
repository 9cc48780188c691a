/** The rules by which Node.js turns the delay of a timer into whole milliseconds. */

import {
  createArgumentError,
  describeValue,
  type SdkCallSite,
  warnAtCallSite,
} from './call-site.ts'
import { tryConvertToNumber } from './validate-arguments.ts'

const maxDelayMs = 2_147_483_647

/** Returns the delay that Node.js would use, and warns where Node.js warns. */
export function toTimerDelay(site: SdkCallSite, delay: unknown): number {
  if (delay === undefined) return 1
  const ms = typeof delay === 'bigint' ? undefined : tryConvertToNumber(delay)
  if (ms !== undefined && ms >= 1 && ms <= maxDelayMs) return Math.trunc(ms)
  if (ms !== undefined && ms >= 0 && ms < 1) return 1
  const expected = `a number of milliseconds from 0 to ${maxDelayMs}`
  const problem = `delay must be ${expected}, but received ${describeValue(delay)}.`
  if (ms === undefined) throw createArgumentError(site, problem)
  const overflow = ms > maxDelayMs ? ' It overflows a 32-bit signed integer.' : ''
  warnAtCallSite(site, 'delay', () => `${problem}${overflow} As in Node.js, it is treated as 1 ms.`)
  return 1
}
