/**
 * How much of a lab `npm test` tries: what a few seconds of a processor suffice for. Seconds are
 * counted in events, so that the same runs are made on every machine, whatever else it does.
 * `npm run test:deep` tries everything.
 */
import { isDeep } from './result-cache.ts'

/** What a second of a processor suffices for, about. */
const eventsASecond = 330_000
/** An event of a lab with a database takes as long as so many others. */
const sqlEvents = 40
/** The same on a server, where connections wait for one another. */
const serverEvents = 200

const secondsFor = {
  /** A sweep over all scenarios with every right variant. */
  sweep: 3,
  /** The solution of one exercise, on all its trials. */
  solution: 0.3,
}

/** Events that a purpose has time for. `services`: the lab's code by file. */
export function eventsFor(
  purpose: keyof typeof secondsFor,
  services: Readonly<Record<string, string>>,
  isOnServer = false,
): number {
  if (isDeep) return Number.POSITIVE_INFINITY
  const usesSql = Object.values(services).some((text) => /\bdb\b/.test(text))
  const each = isOnServer ? serverEvents : usesSql ? sqlEvents : 1
  return (secondsFor[purpose] * eventsASecond) / each
}

/** Seeds to sweep, where one of each run takes so many events together. */
export function seedsFor(
  events: number,
  services: Readonly<Record<string, string>>,
  isOnServer = false,
): number {
  const affordable = Math.floor(eventsFor('sweep', services, isOnServer) / events)
  return Math.min(Math.max(affordable, 3), isDeep ? 1_000 : 200)
}
