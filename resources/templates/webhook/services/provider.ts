/** Delivers each event at least once, as a payment provider does. */
import { createHmac } from 'node:crypto'
import { handle, random, sleep } from 'orrery'
import { createLongId, fill, fillJson, type Values } from './lib/placeholders.ts'
import { retryRequest, type Status, sendRequest } from './lib/requests.ts'
import { sendFirstAlone, sendWithCopies } from './lib/timing.ts'

const secret: string = JSON.parse(process.env.secret!)

function sendSigned(event: Values): Promise<Status> {
  const values = { ...event, timestamp: Math.floor(Date.now() / 1000) }
  const signedText = fill('signedText', { ...values, body: fillJson('payload', values) })
  const signature = createHmac('sha256', secret).update(signedText).digest('hex')
  return sendRequest('receiver', { ...values, signature })
}

handle('announce', async ({ version, account }: { version: number; account: number }) => {
  const id = createLongId(version)
  const deliver = () => retryRequest(id, () => sendSigned({ id, version, account }))
  await sendFirstAlone<unknown>(deliver, async () => {
    // Later events overtake these.
    if (version % 3 === 2) await sleep(random.integer(400, 700))
    await sendWithCopies(version, deliver)
  })
  return { id: String(id) }
})
