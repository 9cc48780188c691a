/** Implements the SDK's `platform` object, whether the platform is local or on another thread. */

import type { SdkGroupBindings } from '../../../model/sdk/manifest.ts'
import { refuseWhileBlocked } from '../../engine/instances/blocked-instance.ts'
import type { DeployedService, Replica, ServiceInstance } from '../../engine/instances/instance.ts'
import {
  drainReplica,
  launchReplica,
  type ReplicaLaunchOptions,
  validateReplicaLaunchOptions,
} from '../../engine/instances/launch-and-drain.ts'
import { msToUs } from '../../engine/instances/timers.ts'
import type { CallFailure } from '../../engine/rpc/call-types.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { withSourceLocation } from '../../engine/source-locations.ts'
import { CallError } from './errors.ts'
import { rejectMeteredPlatformUse } from './metered-access.ts'
import { platformStartOptionRules, platformStopCallOptionRules } from './option-schemas.ts'
import { createNeverSettlingPromise, omitSourceLineArgument } from './source-line-tracking.ts'
import {
  type ArgumentRule,
  checkArgument,
  checkOptions,
  commonArgumentRules,
} from './validate-arguments.ts'

const instanceRule: ArgumentRule = {
  ...commonArgumentRules.string,
  expected: 'the name of an instance',
}

/**
 * The connection from an instance to the platform. Both methods resolve with the instance's name on
 * completion.
 */
export interface PlatformClient {
  start(service: DeployedService, options: ReplicaLaunchOptions, line: number): Promise<string>
  stop(replica: Replica, drainUs: number, line: number): Promise<string>
}

/** Creates the `platform` object of an instance on top of a platform client. */
export function createPlatformBindings(
  sim: Simulation,
  instance: ServiceInstance,
  client: PlatformClient,
): SdkGroupBindings<'platform'> {
  const withCrashPoint = (
    operation: string,
    target: string,
    line: number,
    action: () => Promise<string>,
  ) => {
    if (instance.blockingJobs > 0) refuseWhileBlocked(sim, instance, 'start or stop an instance')
    const side = sim.crashPoints.countCall(instance, operation, target, line)
    if (side === 1) return createNeverSettlingPromise()
    const done = action()
    if (side === 2) sim.crashPoints.crashAfterCall(instance)
    return done
  }
  const $start = (line: number, name: string, options?: ReplicaLaunchOptions) => {
    if (!instance.alive) return createNeverSettlingPromise()
    const site = { sim, instance, name: 'platform.start', line }
    rejectMeteredPlatformUse(instance, site.name)
    checkArgument(site, 'service', commonArgumentRules.serviceName, name)
    const { version, place } = checkOptions(site, platformStartOptionRules, options) ?? {}
    const service = sim.deployment.service(name)
    validateReplicaLaunchOptions(service, { version, place })
    return withCrashPoint('start', name, line, () =>
      client.start(service, { version, place }, line),
    )
  }
  const $stop = async (line: number, name: string, options?: { drainMs?: number }) => {
    if (!instance.alive) return createNeverSettlingPromise()
    const site = { sim, instance, name: 'platform.stop', line }
    rejectMeteredPlatformUse(instance, site.name)
    checkArgument(site, 'instance', instanceRule, name)
    const replica = sim.deployment.replica(name)
    if (replica === undefined) throw new TypeError(`There is no instance '${name}' to stop`)
    const drainUs = msToUs(checkOptions(site, platformStopCallOptionRules, options)?.drainMs ?? 0)
    await withCrashPoint('stop', name, line, () => client.stop(replica, drainUs, line))
  }
  return {
    platform: Object.freeze({
      $start,
      start: omitSourceLineArgument($start),
      $stop,
      stop: omitSourceLineArgument($stop),
    }),
  }
}

/** Creates a client for the platform in the same simulation. */
export function createLocalPlatformClient(
  sim: Simulation,
  instance: ServiceInstance,
): PlatformClient {
  const sendRequest = (
    line: number,
    submit: (requester: NonNullable<Parameters<typeof launchReplica>[3]>) => void,
  ) =>
    new Promise<string>((resolve, rejectPromise) => {
      const { span, request } = sim
      const reject = (failure: CallFailure) =>
        rejectPromise(withSourceLocation(new CallError(failure), instance.program, line))
      submit({ instance, line, span, request, row: 0, resolve, reject })
    })
  return {
    start: (service, options, line) =>
      sendRequest(line, (requester) => launchReplica(sim, service, options, requester)),
    stop: (replica, drainUs, line) =>
      sendRequest(line, (requester) => drainReplica(sim, replica, drainUs, requester)),
  }
}
