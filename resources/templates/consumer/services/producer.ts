/** Publishes messages in bursts and at least once, as the relay of an outbox does. */
import { handle } from 'orrery'
import { connectToKafka, connectToRabbitMq } from './lib/brokers.ts'
import { chooseValues, createLongId, fill, fillHeaders, fillJson } from './lib/placeholders.ts'
import { sendFirstAlone, sendWithCopies, waitForBurst } from './lib/timing.ts'

const connected = 'topic' in fill('destination') ? connectToKafka() : connectToRabbitMq()

handle('produce', async ({ position, isFailing }: { position: number; isFailing: boolean }) => {
  const values = { ...chooseValues(), id: createLongId(position) }
  const message = {
    id: String(values.id),
    destination: fill('destination', values),
    headers: Object.fromEntries(fillHeaders(values)),
    body: fillJson(isFailing ? 'failingPayload' : 'payload', values),
  }
  const publish = async () => (await connected)(message)
  await sendFirstAlone(publish, async () => {
    await waitForBurst()
    await (isFailing ? publish() : sendWithCopies(position, publish))
  })
  return { id: message.id }
})
