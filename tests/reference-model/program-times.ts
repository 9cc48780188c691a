/** The same program in slower motion: a cut of some ms becomes one that connections feel. */
import type { Fault } from '../../app/sdk/orrery.d.ts'
import type { Program, Step } from './program.ts'

/** Every time in a program, so many times as long. */
export function slowed(program: Program, by: number): Program {
  const [low, high] = program.latencyMs
  return {
    ...program,
    endMs: program.endMs * by,
    latencyMs: [low * by, high * by],
    arrivals: program.arrivals.map((one) => ({ ...one, atMs: one.atMs * by })),
    faults: program.faults.map((fault) => slowedFault(fault, by)),
    services: program.services.map((service) => ({
      ...service,
      restartAfterMs: service.restartAfterMs < 0 ? -1 : service.restartAfterMs * by,
      bootMs: service.bootMs * by,
      handlers: service.handlers.map((one) => ({ ...one, steps: slowedSteps(one.steps, by) })),
      consumers: service.consumers.map((one) => ({
        ...one,
        ackTimeoutMs: one.ackTimeoutMs * by,
        retryDelayMs: one.retryDelayMs * by,
        steps: slowedSteps(one.steps, by),
      })),
    })),
  }
}

const slowedSteps = (steps: readonly Step[], by: number) => steps.map((step) => slower(step, by))

function slower(step: Step, by: number): Step {
  switch (step.do) {
    case 'sleep':
    case 'work':
      return { ...step, n: step.n * by }
    case 'later':
    case 'every':
      return { ...step, n: step.n * by, steps: slowedSteps(step.steps, by) }
    case 'call':
    case 'publish':
    case 'enqueue':
      return { ...step, timeoutMs: step.timeoutMs * by }
    case 'transaction':
    case 'locked':
      return { ...step, steps: slowedSteps(step.steps, by) }
    case 'all':
    case 'race':
      return { ...step, branches: step.branches.map((branch) => slowedSteps(branch, by)) }
    default:
      return step
  }
}

function slowedFault(fault: Fault, by: number): Fault {
  if (fault.kind === 'crash' && 'atMs' in fault.when)
    return { ...fault, when: { atMs: fault.when.atMs * by } }
  if (fault.kind === 'delay') return { ...fault, byMs: fault.byMs * by }
  if ('fromMs' in fault) return { ...fault, fromMs: fault.fromMs * by, untilMs: fault.untilMs * by }
  return fault
}
