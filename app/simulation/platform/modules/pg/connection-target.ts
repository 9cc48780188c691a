/** Decides which database a client connects to, and which of its options have no effect. */
import { getInstanceDatabaseName } from '../../../engine/database-interface.ts'
import type { ServiceInstance } from '../../../engine/instances/instance.ts'
import type { ParameterReader } from './startup-settings.ts'

interface ConnectionTarget {
  /** Undefined for the primary. */
  readonly replica: string | undefined
  readonly warnings: readonly string[]
}

const localHosts = ['localhost', '127.0.0.1', '[::1]', '::1']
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
  const warnings: string[] = []
  if (replica === undefined && !ownNames.includes(name) && !localHosts.includes(host)) {
    const advice =
      replicas.length === 0
        ? 'The database has no read replicas.'
        : `The hosts of its read replicas are: ${replicas.join(', ')}.`
    warnings.push(
      `The simulation has no database at the host '${host}' for this service, so pg connects to the primary, whose host is '${primary}'. ${advice}`,
    )
  }
  const ignored = ignoredOptions.filter((option) => read(option))
  if (Number(read('port')) !== 5432) ignored.push('port')
  if (![...ownNames, 'postgres'].includes(String(read('database') || primary)))
    ignored.push('database')
  if (ignored.length > 0) {
    warnings.push(
      `These options of pg have no effect in the simulation: ${ignored.join(', ')}. A client always uses the role and the database of its service, so test these options against a real server.`,
    )
  }
  return { replica, warnings }
}
