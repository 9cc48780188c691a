/** Validates a design's `system.ts`. */
import { suggestAlternatives } from '../../model/lab/name-suggestions.ts'
import type { ChallengeSpec, SystemDeclaration } from './challenge-types.ts'
import { DesignError } from './design-error.ts'
import { getLineAt, type LiteralNode, parseDefaultExport } from './parse-literal.ts'
import { challengePlatform } from './platform.ts'

export const systemFile = 'system.ts'
export const objectStoreName = 'objects'
export const cdnName = 'cdn'

const systemKeys = ['entry', 'services', 'databases', 'caches', 'broker', 'logs', 'objectStore']

const reservedNames = ['broker', 'challenge', 'database', 'system', 'user', 'users']
/** A final number is reserved for shards, and Windows reserves the names of devices. */
const namePattern = /^(?!(?:con|prn|aux|nul|com\d|lpt\d)$)(?!.*-\d*$)[a-z][a-z0-9-]{0,29}$/

/** Returns why a service or a database cannot have this name, or null if it can. */
export function findNameProblem(name: string, challenge: ChallengeSpec): string | null {
  if ([...reservedNames, ...(challenge.externalServices ?? [])].includes(name))
    return `The name '${name}' is reserved. Choose another name.`
  if (namePattern.test(name)) return null
  return `'${name}' is not a valid name. Use up to 30 lowercase letters, digits, and hyphens. Start with a letter, and do not end with a hyphen or a shard number such as -1.`
}

/** Throws a {@link DesignError} that names the line of the first mistake. */
export function parseSystem(source: string, challenge: ChallengeSpec): SystemDeclaration {
  const root = parseDefaultExport(systemFile, source)
  new SystemValidator(source, challenge).validate(root)
  return root.value as SystemDeclaration
}

type Fields = ReadonlyMap<string, LiteralNode>

class SystemValidator {
  readonly #source: string
  readonly #challenge: ChallengeSpec

  constructor(source: string, challenge: ChallengeSpec) {
    this.#source = source
    this.#challenge = challenge
  }

  validate(root: LiteralNode): void {
    const fields = this.#object(root, 'The system', [...systemKeys, 'revision'])
    const revision = fields.get('revision')
    if (revision && !(Number.isInteger(revision.value) && Number(revision.value) > 0))
      this.#fail(
        revision,
        `The revision must be a positive integer, such as ${challengePlatform.version}.`,
      )
    const databases = this.#named(fields.get('databases'), 'databases')
    for (const [name, node] of databases) this.#database(name, node)
    const services = this.#named(fields.get('services'), 'services')
    if (services.size === 0)
      this.#fail(root, 'The system has no services. Add one, as in services: { api: {} }.')
    for (const [name, node] of services) this.#service(name, node, [...databases.keys()])
    const broker = fields.get('broker')
    if (broker !== undefined) this.#broker(broker)
    const caches = this.#named(fields.get('caches'), 'caches')
    for (const [name, node] of caches) this.#cache(name, node)
    for (const [name, node] of this.#named(fields.get('logs'), 'logs')) {
      if (broker === undefined)
        this.#fail(node, "The broker stores the logs, so declare it, as in broker: { zone: 'a' }.")
      this.#log(name, node)
    }
    this.#rejectSharedNames([
      ...services,
      ...caches,
      ...this.#objectStore(fields.get('objectStore')),
    ])
    const entry = fields.get('entry')
    if (entry === undefined)
      this.#fail(root, "Name the service that receives requests, as in entry: 'api'.")
    this.#choice(entry, 'The entry', [...services.keys()])
    if (services.get(entry.value as string)!.properties!.some(({ key }) => key === 'shards'))
      this.#fail(entry, 'The entry service cannot have shards. Put a router in front of them.')
  }

  #service(name: string, node: LiteralNode, databases: readonly string[]): void {
    const keys = ['replicas', 'size', 'zones', 'database', 'disk', 'shards']
    const fields = this.#object(node, `Service '${name}'`, keys)
    const { sizes, limits } = challengePlatform
    for (const [key, field] of fields) {
      const subject = `The ${key} of '${name}'`
      const { value } = field
      if (key === 'size') this.#choice(field, subject, Object.keys(sizes))
      else if (key === 'zones') this.#zones(field, subject)
      else if (key === 'database') {
        if (databases.length === 0)
          this.#fail(field, "Declare the database, as in databases: { main: { zone: 'a' } }.")
        this.#choice(field, subject, databases)
      } else if (key === 'disk') {
        if (typeof value !== 'boolean') this.#fail(field, `${subject} must be true or false.`)
        if (value && fields.has('database'))
          this.#fail(field, `'${name}' can have a disk or a database, but not both.`)
      } else this.#count(field, subject, limits.instances)
    }
  }

  #database(name: string, node: LiteralNode): void {
    const fields = this.#object(node, `Database '${name}'`, ['zone', 'standby', 'readReplicas'])
    if (!fields.has('zone')) this.#fail(node, `Database '${name}' needs a zone, as in zone: 'a'.`)
    for (const [key, field] of fields) {
      if (key === 'readReplicas') this.#zones(field, `The ${key} of '${name}'`)
      else this.#choice(field, `The ${key} of '${name}'`, challengePlatform.zones)
    }
  }

  #cache(name: string, node: LiteralNode): void {
    const fields = this.#object(node, `Cache '${name}'`, ['zone', 'size', 'standby', 'shards'])
    if (!fields.has('zone')) this.#fail(node, `Cache '${name}' needs a zone, as in zone: 'a'.`)
    const { zones, cacheSizes, limits } = challengePlatform
    for (const [key, field] of fields) {
      const subject = `The ${key} of '${name}'`
      if (key === 'shards') this.#count(field, subject, limits.caches)
      else this.#choice(field, subject, key === 'size' ? Object.keys(cacheSizes) : zones)
    }
  }

  #log(name: string, node: LiteralNode): void {
    const field = this.#object(node, `Log '${name}'`, ['partitions']).get('partitions')
    if (field === undefined)
      this.#fail(node, `Log '${name}' needs a number of partitions, as in partitions: 4.`)
    this.#count(field, `The partitions of '${name}'`, challengePlatform.limits.partitions)
  }

  /** Returns the names of the services that the declaration creates. */
  #objectStore(node: LiteralNode | undefined): [string, LiteralNode][] {
    if (node === undefined) return []
    const cdn = this.#object(node, 'The object store', ['cdn']).get('cdn')
    if (cdn !== undefined && typeof cdn.value !== 'boolean')
      this.#fail(cdn, 'The cdn of the object store must be true or false.')
    return [objectStoreName, ...(cdn?.value ? [cdnName] : [])].map((name) => [name, node])
  }

  #rejectSharedNames(parts: readonly (readonly [string, LiteralNode])[]): void {
    for (const [index, [name, node]] of parts.entries()) {
      if (parts.findIndex(([other]) => other === name) === index) continue
      this.#fail(node, `A service or a cache already has the name '${name}'. Rename it.`)
    }
  }

  #count(node: LiteralNode, subject: string, limit: number): void {
    const { value } = node
    if (!Number.isInteger(value) || Number(value) < 1 || Number(value) > limit)
      this.#fail(node, `${subject} must be an integer from 1 to ${limit}.`)
  }

  #broker(node: LiteralNode): void {
    const fields = this.#object(node, 'The broker', ['zone', 'zones'])
    const [zone, zones] = [fields.get('zone'), fields.get('zones')]
    const advice = "Use zone: 'a' for one node, or zones: ['a', 'b', 'c'] for a cluster."
    if (fields.size !== 1) this.#fail(node, `The broker needs either zone or zones. ${advice}`)
    if (zone !== undefined) this.#choice(zone, 'The zone of the broker', challengePlatform.zones)
    if (zones === undefined) return
    this.#zones(zones, 'The zones of the broker')
    const list = zones.value as readonly string[]
    if (list.length !== 3 || new Set(list).size !== 3)
      this.#fail(zones, `A cluster needs three zones, so that a majority survives. ${advice}`)
  }

  #zones(node: LiteralNode, subject: string): void {
    if (!Array.isArray(node.value) || node.value.length === 0)
      this.#fail(node, `${subject} must be a list, such as ['a', 'b'].`)
    for (const value of node.value)
      this.#choice({ ...node, value }, subject, challengePlatform.zones)
  }

  #choice(node: LiteralNode, subject: string, choices: readonly string[]): void {
    if (choices.includes(node.value as string)) return
    const advice = suggestAlternatives(String(node.value), choices)
    this.#fail(node, `${subject} cannot be ${JSON.stringify(node.value)}: ${advice}`)
  }

  #named(node: LiteralNode | undefined, subject: string): Fields {
    const fields: Fields = node === undefined ? new Map() : this.#object(node, subject)
    for (const [name, field] of fields) {
      const problem = findNameProblem(name, this.#challenge)
      if (problem !== null) this.#fail(field, problem)
    }
    return fields
  }

  #object(node: LiteralNode, subject: string, keys?: readonly string[]): Fields {
    if (node.properties === undefined) this.#fail(node, `${subject} must be an object.`)
    for (const { key, node: field } of node.properties) {
      if (keys === undefined || keys.includes(key)) continue
      this.#fail(field, `${subject} has an unknown key '${key}': ${suggestAlternatives(key, keys)}`)
    }
    return new Map(node.properties.map(({ key, node: field }) => [key, field]))
  }

  #fail({ start }: LiteralNode, reason: string): never {
    throw new DesignError(systemFile, getLineAt(this.#source, start), reason)
  }
}
