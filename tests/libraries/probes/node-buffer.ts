import { Buffer as ImportedBuffer } from 'node:buffer'

/** Long texts are converted by the host, unless they are invalid or do not fit. */
function probeLongTexts() {
  const ends = ['', 'ü€😀', '\ud83d', '\ude00x']
  const texts = ends.map((end) => `\ufeff${'a'.repeat(300)}${end}`)
  const valid = Buffer.from(texts[1]!)
  const target = Buffer.alloc(320)
  return {
    encoded: texts.map((text) => [Buffer.byteLength(text), Buffer.from(text).toString('hex')]),
    decoded: [valid.toString(), valid.toString('utf8', 1), valid.toString('utf8', 3, 305)],
    written: [
      [target.write(texts[1]!, 4), target.toString('hex')],
      [target.write(texts[1]!, 0, 280), target.toString('hex')],
      [target.write(texts[1]!, 14), target.toString('hex')],
    ],
  }
}

export async function probe() {
  const encodings = ['utf8', 'utf16le', 'latin1', 'hex', 'base64', 'base64url'] as const
  const bytes = Buffer.from('ü?>~ÿþ😀')
  const numbers = Buffer.alloc(14)
  numbers.writeUInt16BE(513, 0)
  numbers.writeInt32LE(-2, 2)
  numbers.writeBigUInt64BE(2n ** 60n, 6)
  const written = Buffer.alloc(4)
  return {
    encodings: encodings.map((encoding) => {
      const text = bytes.toString(encoding)
      const isRestored = Buffer.from(text, encoding).equals(bytes)
      return [text, isRestored, Buffer.byteLength(text, encoding), Buffer.isEncoding(encoding)]
    }),
    range: bytes.toString('base64url', 1, 5),
    written: [written.write('-_8', 1, 'base64url'), written, Buffer.alloc(3, '-_8', 'base64url')],
    numbers: [numbers.toString('hex'), String(numbers.readBigUInt64BE(6))],
    joined: Buffer.concat([bytes.subarray(0, 2), new Uint8Array([33])]).toString(),
    view: [Buffer.isBuffer(bytes.subarray(1)), bytes.subarray(2, 4).toString()],
    search: [bytes.indexOf('>'), bytes.includes('x'), Buffer.compare(bytes, numbers)],
    decoded: new TextDecoder().decode(bytes),
    errors: [undefined, null, 5, true, {}].map((value) => {
      try {
        return Buffer.from(value as string, 'hex')
      } catch (error) {
        return `${(error as { code: string }).code} ${(error as Error).message}`
      }
    }),
    longTexts: probeLongTexts(),
    isGlobal: ImportedBuffer === Buffer,
  }
}
