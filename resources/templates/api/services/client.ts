/** Sends requests in bursts, and retries each with the same ID until it is accepted or refused. */
import { handle } from 'orrery'
import { chooseValues, createLongId } from './lib/placeholders.ts'
import { isSuccess, retryRequest, type Status, sendRequest } from './lib/requests.ts'
import { sendFirstAlone, sendWithCopies, waitForBurst } from './lib/timing.ts'

const refusalStatuses: Status[] = JSON.parse(process.env.refusalStatuses!)

const isRefusal = (status: Status): boolean => refusalStatuses.includes(status)
const isFinal = (status: Status): boolean => isSuccess(status) || isRefusal(status)

handle('submit', async ({ position }: { position: number }) => {
  const id = createLongId(position)
  const values = { ...chooseValues(), id }
  const submit = () => retryRequest(id, () => sendRequest('api', values), isFinal)
  const statuses = await sendFirstAlone(submit, async () => {
    await waitForBurst()
    return (await sendWithCopies(position, submit)).flat()
  })
  // An attempt without a definite response can have taken effect, even if its retry is refused.
  return {
    id: String(id),
    isAccepted: statuses.some(isSuccess),
    isRefused: statuses.every(isRefusal),
  }
})
