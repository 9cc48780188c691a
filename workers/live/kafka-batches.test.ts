import { gzipSync, zstdCompressSync } from 'node:zlib'
import { snappyCompress } from 'hysnappy'
import lz4 from 'lz4js'
import { describe, expect, test } from 'vitest'
import { KafkaErrorCode } from '../../app/simulation/engine/kafka/kafka-apis.ts'
import {
  batchHeaderBytes,
  encodeRecordBatch,
  noProducer,
} from '../../app/simulation/engine/kafka/record-batch.ts'
import { addChecksum, readProducedBatch } from './kafka-batches.ts'

const codecs: { name: string; id: number; compress(data: Uint8Array): Uint8Array }[] = [
  { name: 'gzip', id: 1, compress: gzipSync },
  { name: 'snappy', id: 2, compress: snappyCompress },
  { name: 'lz4', id: 3, compress: (data) => lz4.compress(data) },
  { name: 'zstd', id: 4, compress: zstdCompressSync },
]

function createBatch(valueBytes: number, attributes = 0, change = (data: Uint8Array) => data) {
  const value = new Uint8Array(valueBytes).fill(7)
  const records = [{ timestamp: 1, key: null, value, headers: [] }]
  const plain = encodeRecordBatch(0, { ...noProducer, records })
  const header = plain.subarray(0, batchHeaderBytes)
  const batch = Buffer.concat([header, change(plain.subarray(batchHeaderBytes))])
  batch.writeInt32BE(batch.length - 12, 8)
  batch.writeInt16BE(attributes, 21)
  addChecksum(batch)
  return batch
}

describe.for(codecs)('$name', ({ id, compress }) => {
  test('decodes up to 1 MB', () => {
    const batch = readProducedBatch(createBatch(1_000_000, id, compress))
    const { value } = 'records' in batch ? batch.records[0]! : { value: null }
    expect(value && Buffer.alloc(1_000_000, 7).equals(value)).toBe(true)
  })

  test('refuses a batch that expands further', () => {
    expect(readProducedBatch(createBatch(3_000_000, id, compress))).toEqual({
      error: KafkaErrorCode.messageTooLarge,
      notice: expect.stringContaining('after decompression'),
    })
  })

  test('refuses data that ends early', () => {
    const truncate = (data: Uint8Array) => compress(data).subarray(0, 12)
    const batch = createBatch(1_000, id, truncate)
    expect(readProducedBatch(batch)).toEqual({ error: KafkaErrorCode.invalidRecord })
  })
})

test('refuses a wrong checksum, an unknown codec, a transaction, and two batches', () => {
  const damaged = createBatch(10)
  damaged[damaged.length - 2] = 0
  const two = Buffer.concat([createBatch(1), createBatch(1)])
  expect([damaged, createBatch(1, 5), createBatch(1, 0x10), two].map(readProducedBatch)).toEqual([
    { error: KafkaErrorCode.corruptMessage },
    { error: KafkaErrorCode.unsupportedCompressionType },
    { error: KafkaErrorCode.invalidRecord },
    { error: KafkaErrorCode.invalidRecord },
  ])
})
