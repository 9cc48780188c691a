/** Implements `node:stream/consumers`, which reads any asynchronous iterable to its end. */
import { Blob } from '../globals/blob.ts'
import { installedGlobals } from '../globals/installed-globals.ts'
import type { BuiltinModuleContext } from './module-context.ts'

type Chunks = AsyncIterable<string | Uint8Array>

async function readBlob(stream: Chunks): Promise<Blob> {
  return new Blob(await Array.fromAsync(stream))
}

/** A character can span two chunks. */
async function readText(stream: Chunks): Promise<string> {
  const decoder = new installedGlobals.TextDecoder()
  const parts = await Array.fromAsync(stream, (chunk) =>
    typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true }),
  )
  return parts.join('') + decoder.decode()
}

export function createStreamConsumersModule({ loadModule }: BuiltinModuleContext): object {
  const { Buffer } = loadModule('buffer') as { Buffer: { from(memory: ArrayBufferLike): object } }
  const readMemory = async (stream: Chunks) => (await readBlob(stream)).arrayBuffer()
  return {
    arrayBuffer: (stream: Chunks) => readMemory(stream),
    blob: (stream: Chunks) => readBlob(stream),
    buffer: (stream: Chunks) => readMemory(stream).then((memory) => Buffer.from(memory)),
    bytes: (stream: Chunks) => readMemory(stream).then((memory) => new Uint8Array(memory)),
    json: (stream: Chunks) => readText(stream).then((text) => JSON.parse(text)),
    text: (stream: Chunks) => readText(stream),
  }
}
