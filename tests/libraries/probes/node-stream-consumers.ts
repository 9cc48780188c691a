import { Readable } from 'node:stream'
import { arrayBuffer, blob, buffer, bytes, json, text } from 'node:stream/consumers'
import { settle } from './support.ts'

export async function probe() {
  const euro = Buffer.from('"€"')
  const split = () => Readable.from([euro.subarray(0, 2), euro.subarray(2)])
  async function* interrupt() {
    yield 'a'
    throw new Error('reset')
  }
  return {
    text: [await text(split()), await text(new Blob(['web']).stream())],
    textStreams: await Promise.all(
      [new Response('€'), new Response(), new Blob(['€'])].map((owner) =>
        Array.fromAsync(Reflect.get(owner, 'textStream').call(owner)),
      ),
    ),
    json: [await json(split()), await settle(json(Readable.from(['{'])))],
    binary: [await buffer(split()), await bytes(split()), (await arrayBuffer(split())).byteLength],
    blob: await (await blob(Readable.from(['a', euro]))).text(),
    failure: await settle(text(interrupt())),
  }
}
