/** The problems that a card can show, and how prominent each one is. */

/** The conditions that apply to a whole instance. */
export type InstanceFault =
  'crashed' | 'paused' | 'regionUnreachable' | 'unreachable' | 'partitioned' | 'slow'

export type HealthCondition =
  /** `count` of the card's `total` instances have the fault. */
  | { readonly kind: InstanceFault; readonly count: number; readonly total: number }
  | { readonly kind: 'brokerDown' }
  /** A problem of a database that has no separate card. */
  | { readonly kind: 'database'; readonly state: 'crashed' | 'frozen' | 'slow' | 'saturated' }
  | { readonly kind: 'saturated' | 'deadLetters' | 'lateErrors'; readonly count: number }
  | { readonly kind: 'backlog'; readonly isGrowing: boolean }
  | { readonly kind: 'errors'; readonly share: number }
  | { readonly kind: 'rejections'; readonly share: number; readonly status: number | string }

/** The levels, from the most to the least prominent. */
const healthLevels = ['down', 'degraded', 'rejecting', 'minor'] as const
export type HealthLevel = (typeof healthLevels)[number]

/** A lower share of errors or rejections is reported without highlighting the card. */
const minProminentShare = 0.05

/** Returns whether an instance with this fault cannot serve any request. */
export const isDownFault = (fault: InstanceFault | undefined): boolean =>
  fault !== undefined && fault !== 'partitioned' && fault !== 'slow'

export function getConditionLevel(condition: HealthCondition): HealthLevel {
  if ('total' in condition && isDownFault(condition.kind) && condition.count === condition.total)
    return 'down'
  switch (condition.kind) {
    case 'brokerDown':
      return 'down'
    case 'errors':
      return condition.share < minProminentShare ? 'minor' : 'degraded'
    case 'rejections':
      return condition.share < minProminentShare ? 'minor' : 'rejecting'
    default:
      return 'degraded'
  }
}

/** Moves minor conditions to the end, so that they do not displace a more serious one. */
export function sortByProminence(conditions: readonly HealthCondition[]): HealthCondition[] {
  const rank = (condition: HealthCondition) => Number(getConditionLevel(condition) === 'minor')
  return [...conditions].sort((a, b) => rank(a) - rank(b))
}

/** Returns the most prominent level of the conditions, or undefined if there are none. */
export function getHealthLevel(conditions: readonly HealthCondition[]): HealthLevel | undefined {
  if (conditions.length === 0) return undefined
  const levels = conditions.map(getConditionLevel)
  return healthLevels.find((level) => levels.includes(level))
}
