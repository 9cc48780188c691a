/** Decides when the requests or messages of a run are sent, and which of them are repeated. */
import { random, sleep } from 'orrery'

const burstIntervalMs = random.integer(250, 420)
let first: Promise<unknown> | undefined

/** The first one is sent alone, because it shows whether the program uses Orrery's database. */
export async function sendFirstAlone<Result>(
  sendFirst: () => Promise<Result>,
  sendLater: () => Promise<Result>,
): Promise<Result> {
  if (first === undefined) {
    const result = sendFirst()
    first = result
    return result
  }
  await first
  await sleep(300)
  return sendLater()
}

/** Those that wait for the same burst reach the program together. */
export const waitForBurst = (): Promise<void> =>
  sleep(burstIntervalMs - (performance.now() % burstIntervalMs))

/** Sends every second one twice at the same moment, and repeats a third of them later. */
export function sendWithCopies<Result>(
  position: number,
  send: () => Promise<Result>,
): Promise<Result[]> {
  const copies = [send()]
  if (position % 2 === 0) copies.push(send())
  if (random.integer(1, 3) === 1) copies.push(sleep(random.integer(1, 700)).then(send))
  return Promise.all(copies)
}
