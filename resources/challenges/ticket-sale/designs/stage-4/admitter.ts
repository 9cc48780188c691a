import { every, log } from 'orrery'
import { admitNext, listShows } from './lib/waiting-room.ts'

// A buyer needs about 28 ms of the show's database, so 20 buyers
// per second keep it a little more than half busy.
const intervalMs = 500
const buyersPerInterval = 10

every(intervalMs, async () => {
  try {
    for (const show of await listShows()) await admitNext(show, buyersPerInterval)
  } catch (error) {
    log('Admission will resume:', (error as Error).message)
  }
})
