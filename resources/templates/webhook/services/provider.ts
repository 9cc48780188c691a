/** Delivers each event at least once, as a payment provider does. */
import { createHmac } from 'node:crypto'
import { handle, random, sleep } from 'orrery'

const secret: string = JSON.parse(process.env.secret!)
const timeoutMs = 2_000
const retryDelayMs = 300
const maxAttempts = 20

type Values = Record<string, string | number>

/**
 * Returns the JSON of a setting with its placeholders filled, and all else as it was written. A
 * value that consists of one placeholder keeps the type of that placeholder.
 */
const fillJson = (setting: string, values: Values): string =>
  process.env[setting]!.replace(/"((?:[^"\\]|\\.)*)"(:?)/g, (_, text: string, colon: string) => {
    const whole = Object.keys(values).find((name) => text === `{${name}}`)
    if (whole !== undefined && colon === '') return JSON.stringify(values[whole])
    const filled = text.replace(/\{(\w+)\}/g, (placeholder, name: string) =>
      Object.hasOwn(values, name) ? JSON.stringify(String(values[name])).slice(1, -1) : placeholder,
    )
    return `"${filled}"${colon}`
  })

/** Returns the value of a setting, in which each number is the text that was written. */
const fill = (setting: string, values: Values) =>
  JSON.parse(fillJson(setting, values), (_, value, context?: { source: string }) =>
    typeof value === 'number' ? context!.source : value,
  )

/** Returns null if the receiver acknowledges the delivery, and otherwise what went wrong. */
async function send(event: Values): Promise<string | null> {
  const values: Values = { ...event, timestamp: Math.floor(Date.now() / 1000) }
  const body = fillJson('payload', values)
  const signedText = fill('signedText', { ...values, body })
  values.signature = createHmac('sha256', secret).update(signedText).digest('hex')
  const headers = new Headers({ 'content-type': 'application/json' })
  for (const [name, value] of Object.entries(fill('headers', values)))
    headers.set(name, String(value))
  const [method, path] = fill('route', values).split(' ')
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
      throw new Error(
        `${event.id} was sent ${attempt} times, and ${fill('route', {})} got ${problem}`,
      )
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
  const id: string | number = JSON.parse(fillJson('id', { uuid: crypto.randomUUID(), number }))
  const event = { id, version, account }
  if (firstDelivery === undefined) {
    firstDelivery = deliver(event)
    await firstDelivery
  } else {
    await firstDelivery
    await sleep(300)
    await deliverWithFaults(event)
  }
  return { id: String(id) }
})
