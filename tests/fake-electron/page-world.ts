/**
 * Runs in the page's main world before its scripts, and installs the values that the preload
 * exposes.
 */
import { FakeContextBridge } from './bridge.ts'
import { deserializeIpcValue } from './values.ts'

const bridge = new FakeContextBridge('page', 'preload')
document.addEventListener('bridge:expose', (event) => {
  const [key, value] = deserializeIpcValue((event as CustomEvent<string>).detail) as [
    string,
    unknown,
  ]
  Object.defineProperty(window, key, { value: bridge.decode(value), enumerable: true })
})
