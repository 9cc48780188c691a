import { handle } from 'orrery'
import { finishRide } from './lib/billing.ts'
import { match } from './lib/match.ts'
import type { Point, Report, RideRequest } from './lib/model.ts'
import { findDrivers, savePositions } from './lib/positions.ts'
import { readBusyDrivers } from './lib/rides.ts'

handle('locate', async (report: Report) => {
  await savePositions([report])
  return {}
})

handle('locateMany', async ({ reports }: { reports: Report[] }) => {
  await savePositions(reports)
  return {}
})

handle('nearby', async (pickup: Point) => {
  const drivers = await findDrivers(pickup)
  const busy = await readBusyDrivers(drivers)
  return { drivers: drivers.filter((driver) => !busy.includes(driver)) }
})

handle('request', async (request: RideRequest) => match(request, await findDrivers(request)))

handle('finish', async ({ ride }: { ride: string }) => {
  await finishRide(ride)
  return {}
})
