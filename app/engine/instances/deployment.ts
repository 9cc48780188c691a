/** What runs in a run: services, their replicas, and who is meant by a name. */
import { isNamed, placePrefix, serviceOf } from '../../trace/target-names.ts'
import type { Replica, Service } from './instance.ts'

/** Services and replicas by name. */
export class Deployment {
  readonly services = new Map<string, Service>()
  readonly replicas = new Map<string, Replica>()

  /** A service; throws a TypeError with the names there are. */
  service(name: string): Service {
    const service = this.services.get(name)
    if (service !== undefined) return service
    const known = [...this.services.keys()].join(', ')
    throw new TypeError(`There is no service '${name}' in this lab (there are: ${known})`)
  }

  /** An instance by its name; a first one that has none of its own is `order#1` too. */
  replica(name: string): Replica | undefined {
    return this.replicas.get(name) ?? this.replicas.get(name.replace(/#1$/, ''))
  }

  /**
   * Whom a call of this name reaches: of a service with several replicas a live one, in turn; null
   * when all are down. Throws a TypeError for a name nobody has.
   */
  callee(name: string): Replica | null {
    const service = this.services.get(name)
    if (service === undefined) return this.replica(name) ?? pick(this.service(name))
    return service.replicas.length === 1 ? service.replicas[0]! : pick(service)
  }

  /**
   * Instances a name in a fault means: one, all of a service, or all at a place. Nobody is
   * `worker#2` in a run with one worker, or before it is started: knobs change how many there are.
   */
  meantBy(name: string): readonly Replica[] {
    if (!name.startsWith(placePrefix)) this.service(serviceOf(name))
    return [...this.replicas.values()].filter((replica) => isThere(replica) && isOf(replica, name))
  }
}

const isThere = ({ standing }: Replica) => standing === 'deployed' || standing === 'leaving'

/** Does a name in a fault mean this instance? */
export function isOf({ name, service, place }: Replica, meant: string): boolean {
  return isNamed(meant, { name, service: service.name, place })
}

/** The next live replica of a service, in turn; null when all are down. */
function pick(service: Service): Replica | null {
  const { replicas } = service
  for (let tried = 0; tried < replicas.length; tried++) {
    if (service.turn >= replicas.length) service.turn = 0
    const replica = replicas[service.turn++]!
    if (replica.instance.alive) return replica
  }
  return null
}
