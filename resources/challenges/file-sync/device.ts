/** The app on a device. It keeps the list of an account's files, and follows the brief. */
import { call, random, sleep, state } from 'orrery'
import { WebSocket } from 'ws'
import { getSettings } from '../judge/workload.ts'
import { type Change, type ChangePage, type Receipt, syncMs } from './protocol.ts'

const minPollMs = 100

const recordedReceipts = new Set<string>()

export class Device {
  readonly name: string
  cursor: unknown = 0
  /** The time since which the device has had a network, or Infinity while it has none. */
  onlineMs = Number.POSITIVE_INFINITY
  readonly #account: number
  /** The changes that the device has applied, each with the time of its arrival. */
  readonly #applied: (Change & { readonly atMs: number })[] = []
  #socket: WebSocket | undefined
  /** The first response decides whether the device opens a WebSocket. */
  #hasResponse = false
  #hasSyncFrame = false
  #pollMs: number | undefined
  #pollTimer: ReturnType<typeof setTimeout> | undefined
  #isReading = false
  #needsRead = false

  constructor(kind: string, account: number) {
    this.name = `the ${kind} of account ${account}`
    this.#account = account
    this.goOnline()
  }

  goOnline(): void {
    this.onlineMs = performance.now()
    if (this.#hasResponse) this.#connect()
    if (!this.#hasResponse || this.#pollMs !== undefined) void this.catchUp()
  }

  goOffline(): void {
    this.onlineMs = Number.POSITIVE_INFINITY
    this.#socket?.terminate()
    this.#socket = undefined
  }

  /** Returns the time at which the device got this version or a later one. */
  findArrivalMs({ path, version }: Pick<Change, 'path' | 'version'>): number | undefined {
    return this.#applied.find((change) => change.path === path && change.version >= version)?.atMs
  }

  /** Returns the first change that the device got with at least this number. */
  findSuccessor({ version }: Pick<Change, 'version'>): (Change & { atMs: number }) | undefined {
    return this.#applied.find((change) => change.version >= version)
  }

  /** Returns a sentence without its final period that says why the device has not asked. */
  describeObstacle(): string {
    if (this.#isReading) return 'The device was waiting for a response from changes'
    if (this.#pollMs !== undefined) return `The device polls only every ${this.#pollMs} ms`
    if (this.#socket?.readyState !== WebSocket.OPEN)
      return 'The device had no connection, and it was not told to poll'
    if (!this.#hasSyncFrame) return 'The device had connected, but had not received a sync frame'
    return 'The device was connected, but no sync frame led it to the change'
  }

  /** A read that has already started can miss a change, so another one follows it. */
  async catchUp(): Promise<void> {
    this.#needsRead = true
    if (this.#isReading) return
    this.#isReading = true
    while (this.#needsRead && this.#isOnline()) {
      this.#needsRead = false
      try {
        await this.#readPage()
      } catch {
        this.#needsRead = true
        await sleep(getSettings().retryDelayMs)
      }
    }
    this.#isReading = false
    clearTimeout(this.#pollTimer)
    if (this.#pollMs !== undefined && this.#isOnline())
      this.#pollTimer = setTimeout(() => this.catchUp(), this.#pollMs)
  }

  #isOnline(): boolean {
    const now = performance.now()
    return this.onlineMs <= now && now < getSettings().timeline.endingMs
  }

  async #readPage(): Promise<void> {
    const { entry, timeoutMs } = getSettings()
    const request = { account: this.#account, cursor: this.cursor }
    const page = await call<ChangePage>(entry, 'changes', request, { timeoutMs })
    for (const change of page.changes) this.#apply(change)
    if (page.hasMore && page.changes.length > 0) this.#needsRead = true
    this.cursor = page.cursor
    this.#pollMs = typeof page.pollMs === 'number' ? Math.max(minPollMs, page.pollMs) : undefined
    this.#hasResponse = true
    if (this.#socket === undefined) this.#connect()
  }

  #apply({ path, version, hashes }: Change): void {
    const receipt: Receipt = { account: this.#account, path, version, hashes }
    const id = JSON.stringify(receipt)
    if (!recordedReceipts.has(id)) state.received = receipt
    recordedReceipts.add(id)
    this.#applied.push({ path, version, hashes, atMs: performance.now() })
  }

  #connect(): void {
    if (!this.#isOnline() || (this.#pollMs ?? syncMs) < syncMs) return
    const { entry, timeoutMs } = getSettings()
    const url = `ws://${entry}:8080/?user=${this.#account}`
    const socket = new WebSocket(url, { handshakeTimeout: timeoutMs })
    this.#socket = socket
    this.#hasSyncFrame = false
    socket.on('message', () => {
      this.#hasSyncFrame = true
      void this.catchUp()
    })
    // Every error is followed by a close event.
    socket.on('error', () => {})
    socket.on('close', async () => {
      await sleep(random.integer(100, 400))
      if (this.#socket === socket) this.#connect()
    })
  }
}
