/**
 * Runs in an isolated world before the preload, and provides the `electron` module that the preload
 * requires.
 */

import { FakeContextBridge } from './bridge.ts'
import { PreloadEventEmitter } from './emitter.ts'
import { deserializeIpcValue, serializeIpcValue } from './values.ts'

/** Sends a string to the main process. The DevTools protocol installs this binding. */
declare function toMain(text: string): void

const bridge = new FakeContextBridge('preload', 'page')
const pendingCalls = new Map<
  number,
  { resolve(value: unknown): void; reject(error: Error): void }
>()
let next = 1

const ipcRenderer = Object.assign(new PreloadEventEmitter(), {
  invoke: (channel: string, ...values: unknown[]) =>
    new Promise((resolve, reject) => {
      const id = next++
      pendingCalls.set(id, { resolve, reject })
      toMain(serializeIpcValue({ id, channel, values }))
    }),
})

const contextBridge = {
  exposeInMainWorld: (key: string, value: unknown) => {
    const detail = serializeIpcValue([key, bridge.encode(value)])
    document.dispatchEvent(new CustomEvent('bridge:expose', { detail }))
  },
}

/** Receives a message from the main process. */
function fromMain(text: string): void {
  const message = deserializeIpcValue(text) as
    | { channel: string; values: unknown[] }
    | { id: number; value: unknown }
    | { id: number; failure: string }
  if ('channel' in message) ipcRenderer.emit(message.channel, {}, ...message.values)
  else {
    const { resolve, reject } = pendingCalls.get(message.id)!
    pendingCalls.delete(message.id)
    if ('failure' in message) reject(new Error(message.failure))
    else resolve(message.value)
  }
}

Object.assign(globalThis, {
  fromMain,
  require: (name: string) => {
    if (name === 'electron') return { contextBridge, ipcRenderer }
    throw new Error(`module not found: ${name}`)
  },
})
