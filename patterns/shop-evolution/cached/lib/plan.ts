import { countMachines } from './capacity.ts'
import type { Plan } from './types.ts'

const gateways = countMachines(0.004)

// Of the 24 requests in a visit, 6 reach a server (0.03 ms each).
// One more server per gateway refreshes the cached lists.
export const plan: Plan = {
  shop: countMachines((6 / 24) * 0.03) + gateways,
  gateway: gateways,
}
