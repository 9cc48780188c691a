/**
 * Preloaded into the main process to record every DNS lookup of, and connection to, a remote host.
 * Pipes and Unix sockets are local, so they are ignored.
 */
const { appendFileSync } = require('node:fs')
const dns = require('node:dns')
const net = require('node:net')

const file = /** @type {string} */ (process.env.ORRERY_OUTGOING)
const localHosts = new Set(['127.0.0.1', '::1', 'localhost'])

/**
 * @param {'connect' | 'lookup'} how
 * @param {unknown} host
 */
function recordHost(how, host) {
  if (host !== undefined && !localHosts.has(String(host))) appendFileSync(file, `${how} ${host}\n`)
}

const { connect } = net.Socket.prototype
/** @param {unknown[]} parameters */
net.Socket.prototype.connect = function (...parameters) {
  const [first, second] = [parameters[0]].flat()
  if (typeof first === 'object' && first !== null && !('path' in first))
    recordHost('connect', 'host' in first ? first.host : undefined)
  else if (typeof first === 'number' && typeof second === 'string') recordHost('connect', second)
  return Reflect.apply(connect, this, parameters)
}

dns.lookup = new Proxy(dns.lookup, {
  apply(target, receiver, args) {
    recordHost('lookup', args[0])
    return Reflect.apply(target, receiver, args)
  },
})
