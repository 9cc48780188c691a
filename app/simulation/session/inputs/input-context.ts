/** What the senders of all protocols share. */
import { stringifyLosslessJson } from '../../../analysis/formats/lossless-json.ts'
import { suggestAlternatives } from '../../../model/lab/name-suggestions.ts'
import { type InputResponse, inputLaneName } from '../../../model/protocol/user-inputs.ts'
import type { Load, UserInput } from '../../../model/sdk/orrery.d.ts'
import type { HttpResponseMessage } from '../../../model/trace/http-message-payloads.ts'
import {
  type DeployedService,
  type Replica,
  ServiceInstance,
} from '../../engine/instances/instance.ts'
import type { ResponseListener } from '../../engine/rpc/call-types.ts'
import type { Simulation } from '../../engine/simulation.ts'

/** One copy of an input. */
export interface SentInput {
  readonly input: UserInput
  /** The row at which it was sent, which also identifies its request, or 0. */
  event: number
  response?: InputResponse
}

export interface InputContext {
  readonly sim: Simulation
  /** The scenario's loads, even if they are turned off. */
  readonly loads: readonly Load[]
  readonly responseListener?: ResponseListener | undefined
  /** Starts the input's request with the next row, and returns the sender's lane. */
  begin(): number
  respond(status: InputResponse['status'], body: string, http?: HttpResponseMessage): void
}

/** The reason why an input cannot be sent, which becomes its response. */
export class InvalidInputError extends Error {}

export const formatResponseValue = (value: unknown): string =>
  value === undefined ? '' : stringifyLosslessJson(value)

/** Resolves the name of a service or of one of its instances. */
export function findTargetService({ deployment }: Simulation, name: string): DeployedService {
  const service = deployment.services.get(name) ?? deployment.replica(name)?.service
  if (service !== undefined) return service
  const advice = suggestAlternatives(name, [...deployment.services.keys()])
  throw new InvalidInputError(`There is no service "${name}": ${advice}`)
}

/**
 * Creates a client with its own connections and the access rights of a replica. It is not part of
 * the deployment, so it does not crash with that replica.
 */
export function createOutsideClient(
  sim: Simulation,
  lane: number,
  replica: Replica,
): ServiceInstance {
  // The name of an instance selects its own disk.
  const name = replica.service.hasOwnDisks ? replica.name : inputLaneName
  const client = new ServiceInstance({ ...replica, lane, name }, sim.seed)
  client.replica.instance = client
  client.ready = true
  return client
}
