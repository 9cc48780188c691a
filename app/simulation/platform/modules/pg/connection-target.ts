/** Decides which database a client connects to, and which of its options have no effect. */
import { getInstanceDatabaseName } from '../../../engine/database-interface.ts'
import type { ServiceInstance } from '../../../engine/instances/instance.ts'
import { createRefusedError, createUnknownHostError, localHosts } from '../socket-errors.ts'
import type { ParameterReader } from './startup-settings.ts'

interface ConnectionTarget {
  /** Undefined for the primary. */
  readonly replica: string | undefined
  readonly warnings: readonly string[]
  /** Set if no database has this address. */
  readonly error?: Error
}

const postgresPort = 5432
const ignoredOptions =
  'user password ssl sslmode keepAlive stream replication client_encoding enableChannelBinding'.split(
    ' ',
  )

/** `replicas` are the names of the read replicas of the instance's database. */
export function resolveConnectionTarget(
  read: ParameterReader,
  instance: ServiceInstance,
  replicas: readonly string[],
): ConnectionTarget {
  const primary = getInstanceDatabaseName(instance)!
  const host = String(read('host'))
  const [name = ''] = host.replace(/^database\//, '').split('.')
  const replica = replicas.find((one) => one.toLowerCase() === name.toLowerCase())
  const ownNames = [primary, instance.service.name]
  if (replica === undefined && !ownNames.includes(name) && !localHosts.includes(host)) {
    const hosts = [primary, ...replicas].join(', ')
    const advice = `pg found no database at the host '${host}'. Use localhost, or one of these hosts: ${hosts}.`
    return { replica, warnings: [advice], error: createUnknownHostError(host) }
  }
  const port = Number.parseInt(String(read('port')), 10)
  if (port !== postgresPort) {
    const advice = `pg found no database at port ${port}. Use port ${postgresPort}.`
    return { replica, warnings: [advice], error: createRefusedError(host, port) }
  }
  const warnings: string[] = []
  const ignored = ignoredOptions.filter((option) => read(option))
  if (![...ownNames, 'postgres'].includes(String(read('database') || primary)))
    ignored.push('database')
  if (ignored.length > 0) {
    warnings.push(
      `These options of pg have no effect in the simulation: ${ignored.join(', ')}. A client always uses the role and the database of its service, so test these options against a real server.`,
    )
  }
  return { replica, warnings }
}
