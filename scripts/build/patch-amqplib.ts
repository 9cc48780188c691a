/**
 * Connects amqplib to the simulation. The edits change where its sockets lead and what the trace
 * records, but not what the package does.
 */

const hooks = "require('orrery:client-hooks')"
const socket = "require('orrery:amqp-socket')"

/** Each edit names a file, a text that the file must contain, and the replacement. */
const edits: readonly (readonly [file: string, text: string, replacement: string])[] = [
  ['connect.js', "require('node:net')", socket],
  ['connect.js', "require('node:tls')", `${socket}.tls`],
  // The frames of all channels are written in a later turn, so each one remembers its request.
  ['connection.js', 'buffer.write(', 'writeTagged(buffer, '],
  [
    'connection.js',
    'class Connection ',
    `const { tag } = ${hooks}; const writeTagged = (to, frame) => to.write(tag(frame)); $&`,
  ],
  ['channel.js', 'consumer(message)', `${hooks}.callConsumer(consumer, message)`],
  // These timers would fill the trace of an idle client.
  ['mux.js', 'const schedule =', `const { setImmediate } = ${hooks}; $&`],
  ['heartbeat.js', 'class Heart ', `const { setInterval, clearInterval } = ${hooks}; $&`],
  // The `buffer` package has no `constants`.
  ['frame.js', 'bufferConstants.MAX_LENGTH', "require('node:buffer').kMaxLength"],
]

/** Returns null for a file that needs no change. */
export function patchAmqplib(source: string, id: string): string | null {
  const name = /node_modules[\\/]amqplib[\\/]lib[\\/](.+)$/.exec(id)?.[1]
  const applicable = edits.filter(([file]) => file === name)
  if (applicable.length === 0) return null
  return applicable.reduce((code, [file, text, replacement]) => {
    if (!code.includes(text)) throw new Error(`Cannot patch amqplib: ${file} has no '${text}'.`)
    return code.replaceAll(text, replacement)
  }, source)
}
