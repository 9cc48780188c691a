import { type AmqpCommand, encodeAmqpCommand } from '../../../app/simulation/engine/amqp/frames.ts'

/**
 * Keeps publisher confirms correct when the proxy duplicates a message. The broker numbers every
 * message that it receives on a channel, including duplicates that the client does not know about.
 */
export class ConfirmRenumbering {
  readonly #channels = new Map<number, { published: number; duplicateTags: number[] }>()

  /** Observes a command on its way to the broker. */
  addClientCommand({ method, channel }: AmqpCommand, isDuplicate: boolean): void {
    if (method.name === 'channel.open')
      this.#channels.set(channel, { published: 0, duplicateTags: [] })
    const state = this.#channels.get(channel)
    if (method.name !== 'basic.publish' || state === undefined) return
    state.published++
    if (isDuplicate) state.duplicateTags.push(state.published)
  }

  /** Returns the bytes to send to the client, or null if they confirm only a duplicate. */
  translate({ method, channel, bytes }: AmqpCommand): Uint8Array | null {
    const duplicateTags = this.#channels.get(channel)?.duplicateTags ?? []
    if (method.name !== 'basic.ack' && method.name !== 'basic.nack') return bytes
    const { deliveryTag: tag, multiple } = method
    if (!multiple && duplicateTags.includes(tag)) return null
    const deliveryTag = tag - duplicateTags.filter((duplicate) => duplicate <= tag).length
    return encodeAmqpCommand(channel, { ...method, deliveryTag })
  }
}
