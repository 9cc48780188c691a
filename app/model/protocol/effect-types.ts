/** The data of `orrery:effects`, the module with which the judge of a design aims its crashes. */

/** A call, a message, a commit, or a statement outside of a transaction. */
export interface Effect {
  /** Identifies the place in the code, which is the same for all instances and shards. */
  readonly site: string
  readonly sdkFunction: string
  /** The method, the queue, the topic, or the SQL. */
  readonly detail: string
  readonly atMs: number
}

export interface EffectCrash {
  readonly site: string
  /**
   * With 0, the instance crashes just after it has sent the effect. Otherwise, the effect never
   * leaves the instance, which runs for this long and then crashes.
   */
  readonly holdMs: number
  readonly restartAfterMs: number
}

/** The values change while the watch lasts. */
export interface EffectWatch {
  /** The first effect of each site, in order. */
  readonly effects: readonly Effect[]
  readonly crashedInstance: string | null
}
