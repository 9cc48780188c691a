/** Keeps the address up to date: a reload and a copied link lead to what is seen. */
import { type Address, printAddress } from '../store/url-state.ts'

/** How long the shown event rests before it is written, ms: scrubbing changes it at every frame. */
const restMs = 200

/**
 * Answers what is to be called after every change. Which lab, code, scenario and seed are shown is
 * written at once, since a reload may come at any time; the event when it has come to rest.
 */
export function addressWriter(
  current: () => Address | null,
  replace: (hash: string) => void,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let place = ''
  const write = () => {
    clearTimeout(timer)
    const address = current()
    const hash = address === null ? '' : printAddress(address)
    if (hash !== '') replace(hash)
  }
  return () => {
    clearTimeout(timer)
    const address = current()
    // A lab on its way has no place yet: until it has come, the address says more than is known.
    if (address === null) return
    const now = printAddress({ ...address, event: undefined })
    if (now === place) timer = setTimeout(write, restMs)
    else {
      place = now
      write()
    }
  }
}
