import crypto, { createHash, createHmac, randomBytes, randomInt } from 'node:crypto'
import { catchCode } from './support.ts'

/** Returns whether an operation finishes before the next turn of the event loop. */
async function isImmediate(operation: Promise<unknown>): Promise<boolean> {
  let isSettled = false
  const settled = operation.finally(() => {
    isSettled = true
  })
  for (let i = 0; i < 20; i++) await Promise.resolve()
  await new Promise((resolve) => process.nextTick(resolve, null))
  const result = isSettled
  await settled
  return result
}

async function listImmediateOperations(): Promise<boolean[]> {
  const [{ subtle }, data] = [crypto.webcrypto, new Uint8Array(32)]
  const hmac = { name: 'HMAC', hash: 'SHA-256' }
  const importKey = () => subtle.importKey('raw', data, hmac, true, ['sign', 'verify'])
  const key = await importKey()
  return [
    await isImmediate(importKey()),
    await isImmediate(subtle.exportKey('raw', key)),
    await isImmediate(subtle.generateKey(hmac, true, ['sign'])),
    await isImmediate(subtle.digest('SHA-256', data)),
    await isImmediate(subtle.sign('HMAC', key, data)),
    await isImmediate(subtle.verify('HMAC', key, data, data)),
    await isImmediate(new Promise((resolve) => randomBytes(4, resolve))),
  ]
}

export async function probe() {
  const algorithms = ['md5', 'sha1', 'sha256', 'SHA-256', 'sha384', 'sha512']
  const keys = ['', 'secret', 'k'.repeat(100), Buffer.alloc(200, 7)]
  const reused = Buffer.from('a')
  const hash = createHash('sha256').update(reused).update('6263', 'hex')
  reused.fill(0)
  const copy = hash.copy().update(new Uint16Array([1, 2]))
  const filled = crypto.randomFillSync(new Uint32Array(10), 2, 6)
  const dice = new Set(Array.from({ length: 500 }, () => randomInt(-2, 3)))
  return {
    immediate: await listImmediateOperations(),
    uuidV7: /^[\da-f]{8}-[\da-f]{4}-7[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/.test(
      crypto.randomUUIDv7(),
    ),
    hashes: algorithms.map((name) => createHash(name).update('Grüße').digest('base64url')),
    hmacs: algorithms.map((name) =>
      keys.map((key) => createHmac(name, key).update('message').digest('hex').slice(0, 16)),
    ),
    incremental: [hash.digest('base64'), copy.digest().readUInt32BE(0)],
    filled: [filled[0], filled[1], filled.subarray(2, 8).some(Boolean), filled[8], filled[9]],
    dice: [...dice].sort(),
    bytes: [Buffer.isBuffer(randomBytes(3)), randomBytes(16).toString('hex').length],
    callback: await new Promise((resolve) => {
      randomBytes(4, (error, bytes) => resolve([error, bytes.length]))
    }),
    uuid: /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/.test(
      crypto.randomUUID(),
    ),
    web: [
      crypto.getRandomValues(new Uint8Array(16)).some(Boolean),
      Buffer.from(await crypto.webcrypto.subtle.digest('SHA-1', reused)).toString('hex'),
      await crypto.subtle.digest('MD5', reused).catch((error) => error.name),
    ],
    equal: ['ab', 'ac'].map((text) => crypto.timingSafeEqual(Buffer.from('ab'), Buffer.from(text))),
    errors: [
      () => hash.digest(),
      () => createHash('sha1').update(1 as never),
      () => createHmac('sha1', undefined as never),
      () => crypto.timingSafeEqual(Buffer.from('a'), Buffer.from('ab')),
      () => crypto.timingSafeEqual('a' as never, 'a' as never),
      () => crypto.randomFillSync(Buffer.alloc(2), 1, 2),
      () => randomBytes(-1),
      () => randomInt(3, 3),
      () => randomInt(1.5),
    ].map(catchCode),
  }
}
