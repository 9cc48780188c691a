/** Sends the request that the settings describe to the program, whose instances take turns. */
import { sleep } from 'orrery'
import { fill, fillHeaders, fillJson, type Values } from './placeholders.ts'

const timeoutMs = 2_000
const retryDelayMs = 300
const maxAttempts = 20

/** Null means that there was no response. */
export type Status = number | null

export const isSuccess = (status: Status): boolean => status !== null && status < 300

export async function sendRequest(service: string, values: Values): Promise<Status> {
  const headers = new Headers({ 'content-type': 'application/json' })
  for (const [name, value] of fillHeaders(values)) headers.set(name, value)
  const [method, path] = fill('route', values).split(' ')
  const body = fillJson('payload', values)
  try {
    const signal = AbortSignal.timeout(timeoutMs)
    const options = { method, headers, body, signal, redirect: 'manual' } as const
    const response = await fetch(`http://${service}${path}`, options)
    await response.arrayBuffer()
    return response.status
  } catch {
    return null
  }
}

/** Returns the status of each attempt. Throws if none of them is final. */
export async function retryRequest(
  id: string | number,
  send: () => Promise<Status>,
  isFinal: (status: Status) => boolean = isSuccess,
): Promise<Status[]> {
  const statuses: Status[] = []
  for (;;) {
    const status = await send()
    statuses.push(status)
    if (isFinal(status)) return statuses
    if (statuses.length === maxAttempts) {
      const problem = status === null ? 'no response' : `the status ${status}`
      throw new Error(`${id} was sent ${maxAttempts} times, and ${fill('route')} got ${problem}`)
    }
    await sleep(retryDelayMs)
  }
}
