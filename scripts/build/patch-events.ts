/** Makes the `events` package warn about the options of Node.js that it does not implement. */

const ignoredOptions = [
  {
    header: 'function EventEmitter() {',
    option: 'arguments[0]?.captureRejections',
    message:
      'EventEmitter ignores captureRejections in the simulation. Catch the error in the listener.',
  },
  {
    header: 'function once(emitter, name) {',
    option: 'arguments[2]?.signal',
    message: 'events.once() ignores its signal in the simulation. Use Promise.race() instead.',
  },
]

export function addIgnoredOptionWarnings(source: string): string {
  return ignoredOptions.reduce((text, { header, option, message }) => {
    if (!text.includes(header)) throw new Error(`Cannot patch the events package: no '${header}'.`)
    const warning = `require('orrery:warnings').warn(${JSON.stringify(message)});`
    return text.replace(header, `${header} if (${option}) ${warning}`)
  }, source)
}
