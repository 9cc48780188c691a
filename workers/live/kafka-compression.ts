/** Decompresses the records of a Kafka batch. */
import { gunzipSync, zstdDecompressSync } from 'node:zlib'
import { snappyUncompress } from 'hysnappy'
import lz4 from 'lz4js'

/** Returns null if the result would have more than `maxBytes`. Throws if the data is damaged. */
type Decompressor = (data: Buffer, maxBytes: number) => Uint8Array | null

const limitOutput =
  (decompress: (data: Buffer, options: { maxOutputLength: number }) => Buffer): Decompressor =>
  (data, maxOutputLength) => {
    try {
      return decompress(data, { maxOutputLength })
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') return null
      throw error
    }
  }

const javaSnappyMagic = Buffer.from('\x82SNAPPY\0', 'latin1')
const javaSnappyHeaderBytes = 16

/** The Java client writes a header and blocks with their sizes. librdkafka writes one block. */
function splitSnappyBlocks(data: Buffer): Buffer[] {
  if (!data.subarray(0, javaSnappyMagic.length).equals(javaSnappyMagic)) return [data]
  const blocks: Buffer[] = []
  for (let at = javaSnappyHeaderBytes; at < data.length; at += 4 + data.readUInt32BE(at))
    blocks.push(data.subarray(at + 4, at + 4 + data.readUInt32BE(at)))
  return blocks
}

/** A block begins with its uncompressed size, in groups of seven bits. */
function readSnappySize(block: Buffer): number {
  let size = 0
  for (let at = 0, hasMore = true; hasMore; at++) {
    size += (block.readUInt8(at) & 0x7f) * 0x80 ** at
    hasMore = block.readUInt8(at) >= 0x80
  }
  return size
}

const decompressSnappy: Decompressor = (data, maxBytes) => {
  const blocks = splitSnappyBlocks(data)
  const totalBytes = blocks.reduce((sum, block) => sum + readSnappySize(block), 0)
  if (!(totalBytes <= maxBytes)) return null
  return Buffer.concat(blocks.map((block) => snappyUncompress(block, readSnappySize(block))))
}

/** The library counts the bytes that do not fit in its output, but it does not store them. */
const decompressLz4: Decompressor = (data, maxBytes) => {
  const output = new Uint8Array(maxBytes)
  const size = lz4.decompressFrame(data, output)
  return size > maxBytes ? null : output.subarray(0, size)
}

/** The index is the number of the codec in the attributes of a batch. */
export const decompressors: readonly Decompressor[] = [
  (data) => data,
  limitOutput(gunzipSync),
  decompressSnappy,
  decompressLz4,
  limitOutput(zstdDecompressSync),
]
