/** Triggers each run on both instances, as cron does on two machines, and retries a failure. */
import { handle, random, sleep } from 'orrery'

const settings = JSON.parse(process.env.SETTINGS!)
const timeoutMs = 2_000
const retryDelayMs = 300
const maxAttempts = 20

/** Returns null for a success, and otherwise what went wrong. The instances take turns. */
async function send(id: string): Promise<string | null> {
  const fill = (text: string): string => text.replaceAll('{id}', () => id)
  const body = JSON.stringify(settings.payload, (_, value) => {
    if (value === '{id}' && settings.id === '{number}') return Number(id)
    return typeof value === 'string' ? fill(value) : value
  })
  const headers = new Headers({ 'content-type': 'application/json' })
  for (const [name, value] of Object.entries(settings.headers))
    headers.set(name, fill(String(value)))
  const [method, path] = fill(settings.route).split(' ')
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

async function trigger(id: string): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const problem = await send(id)
    if (problem === null) return
    if (attempt === maxAttempts)
      throw new Error(`${id} was triggered ${attempt} times, and ${settings.route} got ${problem}`)
    await sleep(retryDelayMs)
  }
}

/** The first trigger is alone, because it shows whether the job uses Orrery's database. */
let previousRun: Promise<unknown> | undefined

handle('tick', async ({ number }: { number: number }) => {
  const id = settings.id.replace('{uuid}', crypto.randomUUID()).replace('{number}', number)
  // The clocks of two machines agree only approximately.
  const skewMs = number % 2 === 0 ? 0 : random.integer(1, 60)
  previousRun =
    previousRun
      ?.then(() => sleep(300))
      .then(() => Promise.all([trigger(id), sleep(skewMs).then(() => trigger(id))])) ?? trigger(id)
  await previousRun
  return { id }
})
