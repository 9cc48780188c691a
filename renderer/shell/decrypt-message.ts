/** Opens letters of `main/web/encrypt-message.ts`. */

/** What a letter says; null where it is not from who has the key, or answers another question. */
export async function unseal(
  letter: string,
  key: string,
  question: string,
): Promise<string | null> {
  const bytes = bytesOf(letter)
  const additionalData = new TextEncoder().encode(question)
  const way = { name: 'AES-GCM', iv: bytes.subarray(0, 12), additionalData }
  try {
    const known = await crypto.subtle.importKey('raw', bytesOf(key), 'AES-GCM', false, ['decrypt'])
    return new TextDecoder().decode(await crypto.subtle.decrypt(way, known, bytes.subarray(12)))
  } catch {
    return null
  }
}

function bytesOf(hex: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16))
}
