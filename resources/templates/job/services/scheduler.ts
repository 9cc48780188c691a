/** Triggers each run on both instances, as cron does on two machines, and retries a failure. */
import { handle, random, sleep } from 'orrery'
import { createId } from './lib/placeholders.ts'
import { retryRequest, sendRequest } from './lib/requests.ts'

/** The first trigger is alone, because it shows whether the job uses Orrery's database. */
let previousRun: Promise<unknown> | undefined

handle('tick', async ({ number }: { number: number }) => {
  const id = createId(number)
  const trigger = () => retryRequest(id, () => sendRequest('job', { id }))
  // The clocks of two machines agree only approximately.
  const skewMs = number % 2 === 0 ? 0 : random.integer(1, 60)
  previousRun =
    previousRun
      ?.then(() => sleep(300))
      .then(() => Promise.all([trigger(), sleep(skewMs).then(trigger)])) ?? trigger()
  await previousRun
  return { id: String(id) }
})
