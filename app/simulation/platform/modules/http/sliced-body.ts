import {
  type BodyReceiver,
  type BodySource,
  maxChunkBytes,
} from '../../../engine/rpc/body-types.ts'
import { bindContext } from '../bind-context.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { scheduleUntraced } from '../sockets/client-hooks.ts'

/** Delivers a large body that has arrived in one message as a socket does, one chunk per turn. */
export class SlicedBody implements BodySource {
  readonly #context: BuiltinModuleContext
  readonly #deliver: (receiver: BodyReceiver) => void
  #rest: Uint8Array
  #isScheduled = false
  #isOver = false

  constructor(context: BuiltinModuleContext, bytes: Uint8Array) {
    this.#context = context
    this.#rest = bytes
    this.#deliver = bindContext(context.sim, (receiver) => this.#deliverNext(receiver))
  }

  resume(receiver: BodyReceiver): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    scheduleUntraced(this.#context, 0, () => this.#deliver(receiver))
  }

  cancel(): void {
    this.#isOver = true
  }

  #deliverNext(receiver: BodyReceiver): void {
    if (this.#isOver) return
    this.#isScheduled = false
    const chunk = this.#rest.slice(0, maxChunkBytes)
    this.#rest = this.#rest.subarray(maxChunkBytes)
    this.#isOver = this.#rest.length === 0
    const wantsMore = receiver.onChunk(chunk)
    if (this.#rest.length === 0) receiver.onEnd()
    else if (wantsMore) this.resume(receiver)
  }
}
