/**
 * Points every variable that names a server at the run's server of that kind, or else at a trap.
 *
 *   DB_HOST=db.example.com  DB_USER=shop  MAILER_URL=https://mail.example.com/send  HTTP_PORT=8080
 *
 * The first two then lead to the run's database, and so do the added `DB_PORT` and `DB_PASSWORD`.
 * `MAILER_URL` leads to a trap, and `HTTP_PORT` becomes the port on which the program must listen.
 */
import {
  type Address,
  classifyHost,
  findAddresses,
  isLocalHost,
  isWildcardHost,
  loopbackHost,
} from './address-values.ts'
import { listCredentialVariables } from './server-credentials.ts'
import {
  type AddressName,
  findListenerKind,
  findProductByName,
  findProductByPort,
  isBindVariable,
  isComparedVariable,
  isOpaqueVariable,
  isToolVariable,
  type Product,
  parseAddressName,
  replaceRole,
  type ServerKind,
} from './variable-names.ts'

export interface Destinations {
  /** The URLs of the run's own servers, with their credentials. */
  readonly servers: Readonly<Partial<Record<ServerKind, URL>>>
  /** The port on which the program must listen. */
  readonly port: number
  /** Returns a port at which a connection is reported with the names of these variables. */
  openTrap(names: readonly string[]): Promise<number>
  /** Returns a host at which `port` and all `defaultPorts` lead to `port`, if there can be one. */
  openAlias(port: number, defaultPorts: readonly number[]): Promise<string | undefined>
  chooseFreePort(): Promise<number>
}

export interface Redirection {
  /** The new values. */
  readonly variables: ReadonlyMap<string, string>
  /** The variables that lead to a trap, although they can also name a listener of the program. */
  readonly possibleListeners: readonly string[]
  /** The variables with a port that the user must add, because their host cannot do without it. */
  readonly missingPorts: readonly string[]
}

/** A host and a port in separate variables. At least one of the two is defined. */
interface Pair {
  readonly name: AddressName
  readonly hostNames: readonly string[]
  readonly portName: string
}

const isExempt = (name: string): boolean => isToolVariable(name) || isComparedVariable(name)

function listAddresses(name: string, value: string): Address[] {
  if (isOpaqueVariable(name)) return findAddresses(value, 'opaque')
  return findAddresses(value, parseAddressName(name) === undefined ? 'none' : 'address')
}

function isHost(name: string, value: string): boolean {
  const form = classifyHost(value)
  const { role = '', suffix = '' } = parseAddressName(name) ?? {}
  if (isOpaqueVariable(name) || /^PORT$/i.test(role)) return false
  if (form === 'literal') return true
  if (/^HOST/i.test(role) && suffix === '')
    // PostgreSQL takes a path as the folder of its socket.
    return form !== undefined || (value.startsWith('/') && findProductByName(name) !== undefined)
  if (form === 'dotted') return /^HOST/i.test(role) || (role !== '' && suffix === '')
  // `WEB_SERVER=puma` and `MESSAGE_BROKER=kafka` select a product.
  const isNamed = /^(SERVER|ADDR|BROKER)/i.test(role) && findProductByName(name) !== undefined
  return form === 'label' && isNamed && suffix === ''
}

function isPort(name: string, value: string): boolean {
  const { role = '', suffix } = parseAddressName(name) ?? {}
  const isPlausible = suffix === '' || Number(value) >= 1024
  return /^PORT$/i.test(role) && /^[1-9]\d{1,4}$/.test(value.trim()) && isPlausible
}

export const namesAddress = (name: string, value: string): boolean =>
  !isExempt(name) &&
  (listAddresses(name, value).length > 0 || isHost(name, value) || isPort(name, value))

class Redirector implements Redirection {
  readonly variables = new Map<string, string>()
  readonly possibleListeners: string[] = []
  readonly missingPorts: string[] = []
  readonly #original: ReadonlyMap<string, string>
  readonly #chosen: ReadonlySet<string>
  readonly #to: Destinations
  /** The kind of the run's server to which each prefix, such as `DB_`, now leads. */
  readonly #prefixes = new Map<string, ServerKind>()
  /** The prefixes that lead elsewhere, and so keep their credentials. */
  readonly #foreignPrefixes = new Set<string>()

  constructor(
    original: ReadonlyMap<string, string>,
    chosen: ReadonlySet<string>,
    to: Destinations,
  ) {
    this.#original = original
    this.#chosen = chosen
    this.#to = to
  }

  async redirect(): Promise<void> {
    const pairs = new Map<string, Pair>()
    const candidates = [...this.#original].filter(([name]) => !isExempt(name))
    for (const [name, value] of candidates) {
      const addresses = listAddresses(name, value)
      const parsed = parseAddressName(name)
      if (addresses.length > 0) await this.#redirectValue(name, value, addresses)
      else if (isHost(name, value)) {
        // `PORT` belongs to `HOST`, but not to a name such as `SERVER` or `DOMAIN`.
        const isAlone = parsed?.prefix === '' && !/^(HOST|ADDR|IP|BIND|LISTEN)/i.test(name)
        const fullName =
          parsed && !isAlone ? parsed : { prefix: `${name}_`, role: 'HOST', suffix: '' }
        const longName = `${name}_PORT`
        const portName = this.#original.has(longName) ? longName : replaceRole(fullName, 'PORT')
        const hostNames = [...(pairs.get(portName)?.hostNames ?? []), name]
        pairs.set(portName, { name: fullName, hostNames, portName })
      } else if (isPort(name, value) && !pairs.has(name))
        pairs.set(name, { name: parsed!, hostNames: [], portName: name })
    }
    for (const pair of pairs.values()) await this.#redirectPair(pair)
    const names = candidates.map(([name]) => name)
    const isForeign = (prefix: string): boolean =>
      this.#foreignPrefixes.has(prefix) || this.#findProduct(prefix, prefix)?.kind === undefined
    const { servers } = this.#to
    for (const [name, value] of listCredentialVariables(names, this.#prefixes, servers, isForeign))
      if (!this.variables.has(name)) this.variables.set(name, value)
  }

  /** `DB_HOST` suggests PostgreSQL, unless the port or `DB_DRIVER` says otherwise. */
  #findProduct(name: string, prefix = '', port?: string): Product | undefined {
    const named = findProductByPort(port) ?? findProductByName(name)
    if (named?.kind !== 'postgres') return named
    const driver = ['CONNECTION', 'DRIVER', 'DIALECT', 'ENGINE', 'TYPE', 'CLIENT']
      .map((word) => this.#original.get(prefix + word) ?? '')
      .join()
    if (/sqlite/i.test(driver)) return undefined
    return /mysql|maria|mongo|mssql|sqlsrv|oracle/i.test(driver) ? findProductByName(driver) : named
  }

  /** A program that is configured with `PORT` uses any other port for a further listener. */
  #chooseListenerPort(name: AddressName | undefined, port?: string): Promise<number> | number {
    const mainPort = this.#original.get('PORT') ?? port
    const isMain = (name === undefined || findListenerKind(name) !== 'other') && mainPort === port
    return isMain ? this.#to.port : this.#to.chooseFreePort()
  }

  async #redirectValue(name: string, value: string, addresses: readonly Address[]): Promise<void> {
    const parsed = parseAddressName(name)
    if (this.#chosen.has(name)) return void this.#foreignPrefixes.add(parsed?.prefix ?? name)
    let result = ''
    let position = 0
    for (const address of addresses) {
      result += value.slice(position, address.start) + (await this.#replace(name, parsed, address))
      position = address.end
    }
    this.variables.set(name, result + value.slice(position))
  }

  async #replace(name: string, parsed: AddressName | undefined, address: Address): Promise<string> {
    const { host, port } = address
    const product = this.#findProduct(name, parsed?.prefix, port)
    const kind = address.kind ?? product?.kind ?? 'other'
    const server = kind === 'other' ? undefined : this.#to.servers[kind]
    const isUnknownAndLocal = isLocalHost(host) && product === undefined && kind === 'other'
    // A URL such as `APP_URL` is what a client uses.
    const mayListen = isUnknownAndLocal && address.kind === undefined
    const isListener = isWildcardHost(host) || (parsed && findListenerKind(parsed)) !== undefined
    if (isBindVariable(name) || (mayListen && isListener))
      return address.formatForPort(await this.#chooseListenerPort(parsed, port))
    if (isUnknownAndLocal && port !== undefined && port === this.#original.get('PORT'))
      return address.formatForPort(this.#to.port)
    if (server !== undefined) {
      if (parsed !== undefined) this.#prefixes.set(parsed.prefix, kind as ServerKind)
      return address.formatForServer(server)
    }
    if (parsed !== undefined) this.#foreignPrefixes.add(parsed.prefix)
    if (mayListen) this.possibleListeners.push(name)
    return address.formatForPort(await this.#to.openTrap([name]))
  }

  async #redirectPair(pair: Pair): Promise<void> {
    const { name, hostNames, portName } = pair
    const [hostName = replaceRole(name, 'HOST')] = hostNames
    const host = hostNames.length === 0 ? 'localhost' : this.#original.get(hostName)!.trim()
    const port = this.#original.get(portName)?.trim() || undefined
    const product = this.#findProduct(hostName, name.prefix, port)
    const isLocal = isLocalHost(host)
    if (this.#chosen.has(portName) || (this.#chosen.has(hostName) && !isLocal)) {
      this.#foreignPrefixes.add(name.prefix)
      for (const it of hostNames) this.variables.set(it, loopbackHost)
      return
    }
    const isListener = findListenerKind(name) !== undefined || (isWildcardHost(host) && !product)
    if (name.prefix === '' || isBindVariable(hostName) || (isLocal && isListener)) {
      if (!isLocal) for (const it of hostNames) this.variables.set(it, loopbackHost)
      if (port !== undefined)
        this.variables.set(portName, String(await this.#chooseListenerPort(name, port)))
      return
    }
    await this.#redirectServer(pair, product, isLocal)
  }

  async #redirectServer(pair: Pair, product: Product | undefined, isLocal: boolean): Promise<void> {
    const { name, hostNames, portName } = pair
    const hasPort = Boolean(this.#original.get(portName))
    const names = [...hostNames, ...(hasPort ? [portName] : [])].filter(
      (it) => !this.#chosen.has(it),
    )
    const server = product?.kind && this.#to.servers[product.kind]
    if (server === undefined || names.length === 0) this.#foreignPrefixes.add(name.prefix)
    else this.#prefixes.set(name.prefix, product!.kind!)
    if (names.length === 0) return
    const port = server === undefined ? await this.#to.openTrap(names) : Number(server.port)
    if (hasPort && isLocal && product === undefined) this.possibleListeners.push(portName)
    const host = hasPort ? loopbackHost : await this.#chooseHostWithoutPort(pair, product, port)
    this.variables.set(portName, String(port))
    // The code can have a default for the host.
    const defaultName = replaceRole(name, 'HOST')
    if (hostNames.length === 0 && !this.variables.has(defaultName))
      this.variables.set(defaultName, host)
    for (const it of hostNames) {
      const path = /(?<=^[^/]+)\/.*/.exec(this.#original.get(it)!)?.[0] ?? ''
      this.variables.set(it, host + path)
    }
  }

  /**
   * The port can be in the code, and on 127.0.0.1 it would belong to a server of the user. A host
   * that includes its port works in a URL, and elsewhere it leads nowhere.
   */
  async #chooseHostWithoutPort(
    pair: Pair,
    product: Product | undefined,
    port: number,
  ): Promise<string> {
    const hasDefaults = product !== undefined && product.ports.length > 0
    const isList = /^(BROKER|SERVERS|NODES)/i.test(pair.name.role)
    if (!hasDefaults || isList) return `${loopbackHost}:${port}`
    const alias = await this.#to.openAlias(port, product.ports)
    if (alias === undefined) this.missingPorts.push(pair.portName)
    return alias ?? `${loopbackHost}:${port}`
  }
}

/** `chosen` are the names whose values the user has supplied. The caller restores them. */
export async function redirectAddresses(
  original: ReadonlyMap<string, string>,
  chosen: ReadonlySet<string>,
  destinations: Destinations,
): Promise<Redirection> {
  const redirector = new Redirector(original, chosen, destinations)
  await redirector.redirect()
  return redirector
}
