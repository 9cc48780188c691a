/** Triggers each run on both instances, as cron does on two machines, and retries a failure. */
import { handle, random, sleep } from 'orrery'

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

/** Returns null for a success, and otherwise what went wrong. The instances take turns. */
async function send(id: string | number): Promise<string | null> {
  const body = fillJson('payload', { id })
  const headers = new Headers({ 'content-type': 'application/json' })
  for (const [name, value] of Object.entries(fill('headers', { id })))
    headers.set(name, String(value))
  const [method, path] = fill('route', { id }).split(' ')
  try {
    const signal = AbortSignal.timeout(timeoutMs)
    const options = { method, headers, body, signal, redirect: 'manual' } as const
    const response = await fetch(`http://job${path}`, options)
    await response.arrayBuffer()
    return response.ok ? null : `the status ${response.status}`
  } catch {
    return 'no response'
  }
}

async function trigger(id: string | number): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const problem = await send(id)
    if (problem === null) return
    if (attempt === maxAttempts)
      throw new Error(
        `${id} was triggered ${attempt} times, and ${fill('route', {})} got ${problem}`,
      )
    await sleep(retryDelayMs)
  }
}

/** The first trigger is alone, because it shows whether the job uses Orrery's database. */
let previousRun: Promise<unknown> | undefined

handle('tick', async ({ number }: { number: number }) => {
  const id: string | number = JSON.parse(fillJson('id', { uuid: crypto.randomUUID(), number }))
  // The clocks of two machines agree only approximately.
  const skewMs = number % 2 === 0 ? 0 : random.integer(1, 60)
  previousRun =
    previousRun
      ?.then(() => sleep(300))
      .then(() => Promise.all([trigger(id), sleep(skewMs).then(() => trigger(id))])) ?? trigger(id)
  await previousRun
  return { id: String(id) }
})
