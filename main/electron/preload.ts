/** Exposes only the contract's methods and events to the page, and none of Electron's APIs. */
import { contextBridge, ipcRenderer } from 'electron'
import type { Transport } from '../../app/contract/client.ts'
import { callChannel, eventChannel, methodsArgument } from './channels.ts'

const methodsArg = process.argv.find((argument) => argument.startsWith(methodsArgument)) ?? ''
const methods = new Set(methodsArg.slice(methodsArgument.length).split(','))

const bridge: Transport = {
  call: (method, params) => {
    if (!methods.has(method)) return Promise.reject(new Error(`Unknown method: ${method}`))
    return ipcRenderer.invoke(callChannel, method, params)
  },
  receive: (listener) => {
    ipcRenderer.removeAllListeners(eventChannel)
    ipcRenderer.on(eventChannel, (_, event, payload) => listener(event, payload))
    listener('connection', { state: 'open' })
  },
}
contextBridge.exposeInMainWorld('orrery', bridge)
