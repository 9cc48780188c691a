import { inspect } from 'node:util'
import { catchCode } from './support.ts'

export async function probe() {
  const instant = Temporal.Instant.from('2026-03-08T06:30:05Z')
  const zoned = instant.toZonedDateTimeISO('UTC')
  const values = [zoned, zoned.toPlainDateTime(), zoned.toPlainDate(), zoned.toPlainTime()]
  const newYork = instant.toZonedDateTimeISO('America/New_York')
  const format = (options: Intl.DateTimeFormatOptions, ...indexes: number[]) =>
    indexes.map((index) => values[index]!.toLocaleString('en-US', options))
  return {
    daylightSaving: [newYork.add({ hours: 1 }), newYork.hoursInDay, newYork.add({ days: 1 })],
    arithmetic: [instant.until('2026-03-09T00:00Z').round({ largestUnit: 'hour' })],
    fromDate: new Date(0).toTemporalInstant(),
    formats: [
      format({}, 0, 1, 2, 3),
      format({ dateStyle: 'long' }, 0, 1, 2),
      format({ timeStyle: 'short' }, 0, 1, 3),
      format({ month: 'short', day: 'numeric' }, 0, 1, 2),
      format({ hour: '2-digit', minute: '2-digit', hour12: false }, 0, 1, 3),
      format({ timeZone: 'Asia/Tokyo' }, 1, 2, 3),
      instant.toLocaleString('en-US', { timeZone: 'UTC' }),
      new Intl.DateTimeFormat('en-US', { timeZone: 'UTC', timeStyle: 'long' }).format(instant),
    ],
    inspected: inspect([instant, zoned]),
    errors: [
      catchCode(() => structuredClone(instant)).split(' ')[0],
      catchCode(() => Temporal.PlainDate.from('2026-02-30')),
      catchCode(() => format({ timeZone: 'UTC' }, 0)),
    ],
  }
}
