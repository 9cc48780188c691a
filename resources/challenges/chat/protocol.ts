/** The limits of the brief, and the records that the devices leave for the judge. */

/** Every device must show a message this soon after its confirmation. */
export const deliveryMs = 2000
/** An instance must close a connection this soon after its device has stopped responding. */
export const halfOpenMs = 12_000
export const pageSize = 50

export interface NewMessage {
  readonly key: string
  readonly conversation: number
  readonly sender: number
  readonly text: string
}

export interface ChatMessage extends NewMessage {
  readonly sequence: number
}

export interface Cursor {
  readonly conversation: number
  readonly after: number
}

export interface Page {
  readonly messages: readonly ChatMessage[]
}

/** The value of `state.received`. A message that another device has received is not repeated. */
export interface Receipt extends ChatMessage {
  readonly device: string
  readonly isMember: boolean
}

/** The value of `state.deadline`, which describes the slowest device for one message. */
export interface DeadlineReport {
  readonly key: string
  readonly device: string
  /** The time at which the device's latest connection opened. */
  readonly openedMs: number
  /** Null if the device does not show the message. */
  readonly delayMs: number | null
  /** A sentence without its final period, unless the device was only waiting for a push. */
  readonly obstacle?: string
}

/** The value of `state.halfOpen`, which describes a connection that outlasted its limit. */
export type HalfOpenReport = Pick<DeadlineReport, 'device' | 'openedMs'>
