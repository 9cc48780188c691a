/**
 * Preloaded into the main process to record every DNS lookup of, and connection to, a remote host.
 * Pipes and Unix sockets are local, so they are ignored.
 */
const { appendFileSync } = require('node:fs')
const dns = require('node:dns')
const net = require('node:net')

const file = process.env.ORRERY_OUTGOING
const localHosts = new Set(['127.0.0.1', '::1', 'localhost'])

function recordHost(how, host) {
  if (host !== undefined && !localHosts.has(String(host))) appendFileSync(file, `${how} ${host}\n`)
}

const { connect } = net.Socket.prototype
net.Socket.prototype.connect = function (...parameters) {
  const [first, second] = [parameters[0]].flat()
  if (typeof first === 'object' && first !== null && !('path' in first))
    recordHost('connect', first.host)
  else if (typeof first === 'number' && typeof second === 'string') recordHost('connect', second)
  return connect.apply(this, parameters)
}

const { lookup } = dns
dns.lookup = (host, ...others) => {
  recordHost('lookup', host)
  return lookup(host, ...others)
}
