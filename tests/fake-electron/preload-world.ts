/** In a world of its own, before the preload: the two modules it may ask for, and its arguments. */

import { Bridge } from './bridge.ts'
import { EventEmitter } from './emitter.ts'
import { fromText, toText } from './values.ts'

/** Put there by the debugging protocol: a text to main. */
declare function toMain(text: string): void

const bridge = new Bridge('preload', 'page')
const waiting = new Map<number, { resolve(value: unknown): void; reject(error: Error): void }>()
let next = 1

const ipcRenderer = Object.assign(new EventEmitter(), {
  invoke: (channel: string, ...values: unknown[]) =>
    new Promise((resolve, reject) => {
      const id = next++
      waiting.set(id, { resolve, reject })
      toMain(toText({ id, channel, values }))
    }),
})

const contextBridge = {
  exposeInMainWorld: (key: string, value: unknown) => {
    const detail = toText([key, bridge.given(value)])
    document.dispatchEvent(new CustomEvent('bridge:expose', { detail }))
  },
}

/** Called by main. */
function fromMain(text: string): void {
  const said = fromText(text) as
    | { channel: string; values: unknown[] }
    | { id: number; value: unknown }
    | { id: number; failure: string }
  if ('channel' in said) ipcRenderer.emit(said.channel, {}, ...said.values)
  else {
    const { resolve, reject } = waiting.get(said.id)!
    waiting.delete(said.id)
    if ('failure' in said) reject(new Error(said.failure))
    else resolve(said.value)
  }
}

Object.assign(globalThis, {
  fromMain,
  require: (name: string) => {
    if (name === 'electron') return { contextBridge, ipcRenderer }
    throw new Error(`module not found: ${name}`)
  },
})
