/** Converts record batches between the run and outside clients, which use checksums and codecs. */
import crc32c from 'crc-32/crc32c.js'
import { KafkaErrorCode } from '../../app/simulation/engine/kafka/kafka-apis.ts'
import {
  batchHeaderBytes,
  decodeRecordBatch,
  maxBatchBytes,
  type ProducedBatch,
} from '../../app/simulation/engine/kafka/record-batch.ts'
import { decompressors } from './kafka-compression.ts'

/** The positions of fields in a batch. Its length and checksum cover everything after them. */
const lengthAt = 8
const magicAt = 16
const checksumAt = 17
const attributesAt = 21

const codecMask = 0x07
/** The flags of a transactional batch and of a transaction's marker. */
const transactionMask = 0x30

export interface RefusedBatch {
  readonly error: number
  /** Present if Kafka would accept the batch. */
  readonly notice?: string
}

const expansionRefusal: RefusedBatch = {
  error: KafkaErrorCode.messageTooLarge,
  notice:
    'A Kafka batch was refused, because it has more than 1 MB after decompression. Send smaller batches.',
}

const asBuffer = (bytes: Uint8Array): Buffer =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)

const computeChecksum = (batch: Buffer): number => crc32c.buf(batch.subarray(attributesAt))

/** Changes the batch in place. An empty one stands for no records. */
export function addChecksum(bytes: Uint8Array): void {
  const batch = asBuffer(bytes)
  if (batch.length > 0) batch.writeInt32BE(computeChecksum(batch), checksumAt)
}

function findBatchError(batch: Buffer): number {
  if (batch.length < batchHeaderBytes) return KafkaErrorCode.invalidRecord
  const isOneBatch = lengthAt + 4 + batch.readInt32BE(lengthAt) === batch.length
  if (!isOneBatch || batch[magicAt] !== 2) return KafkaErrorCode.invalidRecord
  if (batch.length > maxBatchBytes) return KafkaErrorCode.messageTooLarge
  if (batch.readInt32BE(checksumAt) !== computeChecksum(batch)) return KafkaErrorCode.corruptMessage
  const attributes = batch.readInt16BE(attributesAt)
  if ((attributes & transactionMask) !== 0) return KafkaErrorCode.invalidRecord
  const isKnownCodec = (attributes & codecMask) < decompressors.length
  return isKnownCodec ? KafkaErrorCode.none : KafkaErrorCode.unsupportedCompressionType
}

/** Validates and decodes what a producer has sent for one partition. */
export function readProducedBatch(bytes: Uint8Array): ProducedBatch | RefusedBatch {
  const batch = asBuffer(bytes)
  const error = findBatchError(batch)
  if (error !== KafkaErrorCode.none) return { error }
  const decompress = decompressors[batch.readInt16BE(attributesAt) & codecMask]!
  try {
    const records = decompress(batch.subarray(batchHeaderBytes), maxBatchBytes - batchHeaderBytes)
    if (records === null) return expansionRefusal
    const plain = Buffer.concat([batch.subarray(0, batchHeaderBytes), records])
    plain.writeInt32BE(plain.length - lengthAt - 4, lengthAt)
    const decoded = decodeRecordBatch(plain)
    const headers = decoded.records.flatMap((record) => record.headers)
    const isValid = decoded.records.length > 0 && headers.every(({ name }) => name !== null)
    return isValid ? decoded : { error: KafkaErrorCode.invalidRecord }
  } catch {
    return { error: KafkaErrorCode.invalidRecord }
  }
}
