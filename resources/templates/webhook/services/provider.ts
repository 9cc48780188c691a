/** Delivers each event at least once, as a payment provider does. */
import { createHmac } from 'node:crypto'
import { handle, random, sleep } from 'orrery'

const settings = JSON.parse(process.env.SETTINGS!)
const timeoutMs = 2_000
const retryDelayMs = 300
const maxAttempts = 20

type Values = Record<string, string | number>

const fill = (text: string, values: Values): string =>
  text.replace(/\{(\w+)\}/g, (placeholder, name) => String(values[name] ?? placeholder))

/** A string that consists of one placeholder keeps the type of its value. */
function fillValue(value: unknown, values: Values): unknown {
  if (typeof value !== 'string') return value
  return values[/^\{(\w+)\}$/.exec(value)?.[1] ?? ''] ?? fill(value, values)
}

/** Returns null if the receiver acknowledges the delivery, and otherwise what went wrong. */
async function send(event: Values): Promise<string | null> {
  const values: Values = { ...event, timestamp: Math.floor(Date.now() / 1000) }
  const body = JSON.stringify(settings.payload, (_, value) => fillValue(value, values))
  const signedText = fill(settings.signedText, { ...values, body })
  values.signature = createHmac('sha256', settings.secret).update(signedText).digest('hex')
  const headers = new Headers({ 'content-type': 'application/json' })
  for (const [name, value] of Object.entries(settings.headers))
    headers.set(name, fill(String(value), values))
  const [method, path] = fill(settings.route, values).split(' ')
  try {
    const signal = AbortSignal.timeout(timeoutMs)
    const options = { method, headers, body, signal, redirect: 'manual' } as const
    const response = await fetch(`http://receiver${path}`, options)
    await response.arrayBuffer()
    return response.ok ? null : `the status ${response.status}`
  } catch {
    return 'no response'
  }
}

async function deliver(event: Values): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const problem = await send(event)
    if (problem === null) return
    if (attempt === maxAttempts)
      throw new Error(`${event.id} was sent ${attempt} times, and ${settings.route} got ${problem}`)
    await sleep(retryDelayMs)
  }
}

async function deliverWithFaults(event: Values & { version: number }): Promise<void> {
  // Later events overtake these.
  if (event.version % 3 === 2) await sleep(random.integer(400, 700))
  const deliveries = [deliver(event)]
  if (event.version % 2 === 0) deliveries.push(deliver(event))
  if (random.integer(1, 3) === 1)
    deliveries.push(sleep(random.integer(1, 700)).then(() => deliver(event)))
  await Promise.all(deliveries)
}

/** The other events wait for the first, which shows whether the receiver uses Orrery's database. */
let firstDelivery: Promise<void> | undefined

handle('announce', async ({ version, account }: { version: number; account: number }) => {
  // A history finds an event by its ID, and a short number also occurs as a version or an account.
  const number = 48_210_000 + version
  const id = fill(settings.id, { uuid: crypto.randomUUID(), number })
  const event = { id: settings.id === '{number}' ? number : id, version, account }
  if (firstDelivery === undefined) {
    firstDelivery = deliver(event)
    await firstDelivery
  } else {
    await firstDelivery
    await sleep(300)
    await deliverWithFaults(event)
  }
  return { id }
})
