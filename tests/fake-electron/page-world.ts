/**
 * Runs in the page's main world before its scripts, and installs the values that the preload
 * exposes.
 */
import { Bridge } from './bridge.ts'
import { fromText } from './values.ts'

const bridge = new Bridge('page', 'preload')
document.addEventListener('bridge:expose', (event) => {
  const [key, value] = fromText((event as CustomEvent<string>).detail) as [string, unknown]
  Object.defineProperty(window, key, { value: bridge.taken(value), enumerable: true })
})
