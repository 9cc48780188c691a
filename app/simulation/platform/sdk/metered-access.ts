/** Restricts a metered service to the resources that its design declares and pays for. */

import type { MeterSpec } from '../../../model/sdk/orrery.d.ts'
import type { ServiceInstance } from '../../engine/instances/instance.ts'
import type { InstanceMeter } from '../../engine/metering/meter-interface.ts'
import { measureMessageBytes } from '../../engine/metering/payload-size.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { reportRefusal } from '../report-refusal.ts'
import type { BrokerClient } from './messaging.ts'

/**
 * Returns the CPU time that a metered caller spends before it sends a call. Throws a TypeError if
 * it may not call the target, which is a service or an instance.
 */
export function authorizeMeteredCall(
  { deployment }: Simulation,
  { externalServices = [], callCpuMs = {} }: MeterSpec,
  target: string,
  method: string,
): number {
  const { name, meter, component } =
    deployment.services.get(target) ??
    deployment.replica(target)?.service ??
    deployment.service(target)
  if (meter === undefined && component === undefined && !externalServices.includes(name)) {
    const external = externalServices.map((service) => ` or '${service}'`).join('')
    throw new TypeError(
      `'${name}' is not part of your design, so it cannot be called. Call a service that is declared in system.ts${external}.`,
    )
  }
  return callCpuMs[`${name}.${method}`] ?? 0
}

/** Throws a TypeError if the instance is metered, because its machines are fixed. */
export function rejectMeteredPlatformUse({ meter }: ServiceInstance, name: string): void {
  if (meter === null) return
  throw reportRefusal(
    new TypeError(`${name} is not available. To change the number of instances, edit system.ts.`),
  )
}

export function refuseMissingBroker(): never {
  throw reportRefusal(
    new TypeError('This design has no broker. To use messaging, add a broker to system.ts.'),
  )
}

/** Wraps a broker client so that it charges for messages, or refuses an undeclared broker. */
export function createMeteredBrokerClient(
  meter: InstanceMeter,
  client: BrokerClient,
): BrokerClient {
  if (!meter.spec.broker)
    return { send: refuseMissingBroker, take: refuseMissingBroker, declare: refuseMissingBroker }
  return {
    send(request) {
      const sent = client.send(request)
      meter.chargeSend(measureMessageBytes(request.payload, request), request.line)
      return sent
    },
    take: (request) => client.take({ ...request, run: meter.wrapHandler(request, 'message') }),
    declare: client.declare,
  }
}
