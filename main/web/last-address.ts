/**
 * `cache/address.json`: at which port a browser found Orrery last, and the key by which the tabs of
 * then know it again. The port is taken again where it is free; the key lets nobody in. It is this
 * machine's alone, and goes nowhere with the reader's data.
 */
import { randomBytes } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'

/** Where tabs look for Orrery, and how they know it. */
export interface Address {
  readonly port: number
  /** 32 bytes in hexadecimal. */
  readonly key: string
}

const fileIn = (dataFolder: string) => path.join(dataFolder, 'cache', 'address.json')

/** The address of the start before; a new key and any port where there is none to be read. */
export function addressBefore(dataFolder: string): Address {
  try {
    const { port, key } = JSON.parse(readFileSync(fileIn(dataFolder), 'utf8')) as Address
    const isPort = Number.isInteger(port) && port > 0 && port <= 65_535
    if (isPort && /^[0-9a-f]{64}$/.test(key)) return { port, key }
  } catch {
    // A first start, or a file that somebody else wrote: nothing is lost with it.
  }
  return { port: 0, key: randomBytes(32).toString('hex') }
}

/** Keeps it for the next start. Where nothing can be kept, its tabs will not find the next. */
export function keepAddress(dataFolder: string, address: Address): void {
  try {
    const file = fileIn(dataFolder)
    mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
    writeFileSync(file, `${JSON.stringify(address)}\n`, { mode: 0o600 })
  } catch {
    // That the folder takes nothing is told by those who have something to lose.
  }
}
