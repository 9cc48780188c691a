/**
 * Stores the last port, and the key with which open tabs recognize the server, in
 * `cache/address.json`. The port is reused if it is free. The key alone does not grant access. The
 * file is local to this machine and is never exported.
 */
import { randomBytes } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'

export interface LastServerAddress {
  readonly port: number
  /** 32 bytes in hexadecimal. */
  readonly key: string
}

const getAddressPath = (dataFolder: string) => path.join(dataFolder, 'cache', 'address.json')

/** Returns the previous address, or port 0 and a new key if none can be read. */
export function readLastServerAddress(dataFolder: string): LastServerAddress {
  try {
    const { port, key } = JSON.parse(
      readFileSync(getAddressPath(dataFolder), 'utf8'),
    ) as LastServerAddress
    const isPort = Number.isInteger(port) && port > 0 && port <= 65_535
    if (isPort && /^[0-9a-f]{64}$/.test(key)) return { port, key }
  } catch {
    // The file is missing or invalid, so a new address is used.
  }
  return { port: 0, key: randomBytes(32).toString('hex') }
}

/**
 * Saves the address for the next launch. If this fails, open tabs cannot reconnect after a restart.
 */
export function saveLastServerAddress(dataFolder: string, address: LastServerAddress): void {
  try {
    const file = getAddressPath(dataFolder)
    mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
    writeFileSync(file, `${JSON.stringify(address)}\n`, { mode: 0o600 })
  } catch {
    // The storage layer already reports an unwritable data folder.
  }
}
