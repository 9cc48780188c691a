/**
 * A letter that only who has a key can read, or can have written, and that answers one question:
 * sent again to another it is worth nothing. Its reader is `renderer/shell/decrypt-message.ts`.
 */
import { createCipheriv, randomBytes } from 'node:crypto'

/** Seals a text for whoever has the key (32 bytes in hexadecimal) and asked `question`. */
export function seal(text: string, key: string, question: string): string {
  const iv = randomBytes(12)
  const cipher = createCipheriv('aes-256-gcm', Buffer.from(key, 'hex'), iv)
  cipher.setAAD(Buffer.from(question))
  const sealed = [cipher.update(text, 'utf8'), cipher.final()]
  return Buffer.concat([iv, ...sealed, cipher.getAuthTag()]).toString('hex')
}
