/** Matches failures against the faults that a lab declares it cannot tolerate. */
import { formatList, suggestAlternatives } from '../../../model/lab/name-suggestions.ts'
import type {
  VerificationFailure,
  VerificationRun,
} from '../../../model/protocol/fault-verification-types.ts'
import type { LabDescription } from '../../../model/protocol/lab-description.ts'
import type { BuiltinCheckId, Fault, UntoleratedFault } from '../../../model/sdk/orrery.d.ts'
import { getServiceOfInstance } from '../../../model/trace/fault-target-names.ts'
import { listCheckReferences } from '../check-references.ts'
import type { Finding } from '../verification-part.ts'

/** The title of the findings of each built-in check. */
export const builtinCheckTitles: Readonly<Record<BuiltinCheckId, string>> = {
  'uncaught-errors': 'A service has an uncaught error',
  'unfinished-requests': 'Requests never finish',
  recovery: 'The system does not recover',
  'lost-requests': "An outage fails far more requests than the instance's share",
  'aborted-runs': 'The run aborts',
}

/** Returns the component that a fault acts on, or the two ends of its link. */
export function listFaultTargets(fault: Fault): string[] {
  if (fault.kind === 'partition') return [fault.a, fault.b].filter((side) => side !== '*')
  if (fault.kind === 'hold') return []
  if ('from' in fault) return [fault.from, fault.to]
  if ('target' in fault) return [fault.target]
  return [fault.kind === 'start' ? fault.service : fault.to]
}

/** A service name covers its instances, and `database/store` covers `database/store#2`. */
const covers = (declared: string, target: string | undefined) =>
  target !== undefined && (declared === target || declared === getServiceOfInstance(target))

function matchesTargets({ target, peer }: UntoleratedFault, fault: Fault): boolean {
  const [a, b] = listFaultTargets(fault)
  if (peer === undefined) return covers(target, a) || covers(target, b)
  return (covers(target, a) && covers(peer, b)) || (covers(target, b) && covers(peer, a))
}

const listKinds = ({ kind }: UntoleratedFault) => [kind].flat()

/** Excuses failures, and remembers which parts of each declaration were needed for that. */
export class UntoleratedFaultMatcher {
  readonly #description: LabDescription
  readonly #usage: Map<UntoleratedFault, { kinds: Set<string>; checks: Set<string> }>

  constructor(description: LabDescription) {
    this.#description = description
    const { untoleratedFaults = [] } = description
    this.#usage = new Map(
      untoleratedFaults.map((declared) => [declared, { kinds: new Set(), checks: new Set() }]),
    )
  }

  excuses(run: VerificationRun, failure: VerificationFailure): boolean {
    const references = this.#listReferences(failure)
    let isExcused = false
    for (const [declared, used] of this.#usage) {
      const checks = declared.checks.filter((check) => references.includes(check))
      const kinds = checks.length === 0 ? [] : this.#findMatchingKinds(declared, run)
      if (kinds.length === 0) continue
      isExcused = true
      for (const kind of kinds) used.kinds.add(kind)
      for (const check of checks) used.checks.add(check)
    }
    return isExcused
  }

  /** Reports each declaration, or part of one, that has excused nothing so far. */
  findUnusedDeclarations(): Finding[] {
    return [...this.#usage].flatMap(([declared, used]) => {
      const unused = [
        ...listKinds(declared).filter((kind) => !used.kinds.has(kind)),
        ...declared.checks.filter((check) => !used.checks.has(check)),
      ].map((name) => `"${name}"`)
      if (unused.length === 0) return []
      const problem =
        used.kinds.size === 0
          ? 'matches no failure. Remove or correct it.'
          : `lists ${formatList(unused)} without a matching failure. Narrow it.`
      const title = 'A declared fault excuses nothing'
      return [{ code: 'unused-declaration', title, message: `${describe(declared)} ${problem}` }]
    })
  }

  /** Reports the checks and scenarios in declarations that do not exist. */
  findUnknownReferences(): Finding[] {
    const { checks, scenarios } = this.#description
    const knownChecks = [...checks.flatMap(listCheckReferences), ...Object.keys(builtinCheckTitles)]
    const knownScenarios = scenarios.map(({ id }) => id)
    return [...this.#usage.keys()].flatMap((declared) => {
      const report = (noun: string, names: readonly string[], known: readonly string[]) =>
        names
          .filter((name) => !known.includes(name))
          .map((name) => ({
            code: 'invalid-declaration',
            title: 'A declared fault refers to something that does not exist',
            message:
              `${describe(declared)} names the ${noun} "${name}": ` +
              suggestAlternatives(name, known),
          }))
      return [
        ...report('check', declared.checks, knownChecks),
        ...report('scenario', declared.scenarios ?? [], knownScenarios),
      ]
    })
  }

  #listReferences({ type, check }: VerificationFailure): string[] {
    if (type === 'builtin') return [check]
    return this.#description.checks
      .filter(({ name }) => name === check)
      .flatMap(listCheckReferences)
  }

  #findMatchingKinds(declared: UntoleratedFault, run: VerificationRun): string[] {
    if (declared.scenarios?.includes(run.scenario) === false) return []
    const knobs = Object.entries(run.knobs).flatMap(([id, value]) => [id, `${id}=${value}`])
    // Only a failure of the unchanged scenario is attributed to the scenario's own faults.
    const { faults: own = [] } = this.#description.scenarios.find(({ id }) => id === run.scenario)!
    const faults = run.fault !== null ? [run.fault] : knobs.length === 0 ? own : []
    return listKinds(declared).filter((kind) =>
      kind === 'knob'
        ? knobs.includes(declared.target)
        : faults.some((fault) => fault.kind === kind && matchesTargets(declared, fault)),
    )
  }
}

const describe = (declared: UntoleratedFault) =>
  `The entry of untoleratedFaults in lab.ts for ${listKinds(declared).join(' or ')} of ${declared.target}`
