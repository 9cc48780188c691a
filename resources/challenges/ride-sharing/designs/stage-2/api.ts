import { handle } from 'orrery'
import { finishRide } from './lib/billing.ts'
import { match } from './lib/match.ts'
import type { Point, RideRequest } from './lib/model.ts'
import { readBusyDrivers } from './lib/rides.ts'
import { findDrivers, savePosition } from './lib/stored-positions.ts'

handle('locate', savePosition)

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
