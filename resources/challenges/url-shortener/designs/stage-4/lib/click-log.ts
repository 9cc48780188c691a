/** Appends clicks to the log in batches, as a Kafka producer does with `linger.ms`. */
import { publish, sleep } from 'orrery'

// A busy production server fills a batch in about 5 ms.
const lingerMs = 100

let batch: { codes: string[]; published: Promise<void> } | undefined

async function publishLater(codes: string[]): Promise<void> {
  await sleep(lingerMs)
  batch = undefined
  // Records without a key are spread over all partitions, so a
  // popular link does not overload one of them.
  await publish('clicks', codes, { timeoutMs: 500 })
}

/** Resolves after the broker has stored the click. */
export function recordClick(code: string): Promise<void> {
  if (batch === undefined) {
    const codes: string[] = []
    batch = { codes, published: publishLater(codes) }
  }
  batch.codes.push(code)
  return batch.published
}
