/** Memory of one run's trace, used by the next one again. */
import type { RecorderPorts } from '../../../app/engine/recording/recorder-types.ts'
import type { ThreadMessage } from '../messages.ts'

/** Numbers in the header shared with the process. */
const headerNumbers = 8
const silent = { named: () => {}, joined: () => {} }

/** The buffers of a sweep's runs, and the position all of them share. */
export class SweepMemory {
  readonly header: Float64Array
  /** Told of names and lanes in the first run; those of the others are the same but for a few. */
  ports: Pick<RecorderPorts, 'named' | 'joined'>
  /** Set once a check has turned out to need metrics, so that later runs record them. */
  keepsMetrics = false
  readonly #buffers = new Map<number, ArrayBuffer[]>()
  readonly #used: ArrayBuffer[] = []

  constructor(run: number, tell: (message: ThreadMessage) => void) {
    const header = new SharedArrayBuffer(headerNumbers * 8)
    this.header = new Float64Array(header)
    this.ports = {
      named: (name) => tell({ type: 'name', name }),
      joined: (lane) => tell({ type: 'lane', lane: { ...lane } }),
    }
    tell({ type: 'begin', run, header })
  }

  take(size: number): ArrayBuffer {
    const buffer = this.#buffers.get(size)?.pop() ?? new ArrayBuffer(size)
    this.#used.push(buffer)
    return buffer
  }

  /** The run that used them is no longer looked at. */
  reuse(): void {
    if (this.#used.length > 0) this.ports = silent
    for (const buffer of this.#used.splice(0)) {
      const free = this.#buffers.get(buffer.byteLength)
      if (free === undefined) this.#buffers.set(buffer.byteLength, [buffer])
      else free.push(buffer)
    }
  }
}
