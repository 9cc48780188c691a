/** Addresses in a note's links: `(@scenario/variant/what:whom)` an instant of a run. */

/** A run as a note names it. What is absent is the lab's to fill. */
export interface RunName {
  readonly scenario?: string
  readonly variant?: string
  readonly seed?: number
  /** As written: their types are the lab's. */
  readonly knobs: Readonly<Record<string, string>>
}

/** `@scenario/variant?knob=value/what:whom,n`, taken apart and not yet understood. */
export interface InstantAddress {
  /** Null: the run that is on the stage. */
  readonly run: RunName | null
  /** `crash:order,2`; empty where only a run is named. */
  readonly what: string
}

/** Takes the address of an instant apart; null for any other. */
export function instantAddress(href: string): InstantAddress | null {
  if (!href.startsWith('@')) return null
  const named = /^@([\w-]+)\/([\w-]+)(?:\?([^/]*))?(?:\/(.*))?$/.exec(href)
  if (named === null) return { run: null, what: href.slice(1) }
  const [, scenario, variant, settings = '', what = ''] = named
  return { run: { scenario: scenario!, variant: variant!, knobs: knobsIn(settings) }, what }
}

/** The run that a live block's settings name. */
export function runNamed({
  scenario,
  variant,
  seed,
  knobs = '',
}: Readonly<Record<string, string>>): RunName {
  return {
    ...(scenario === undefined ? {} : { scenario }),
    ...(variant === undefined ? {} : { variant }),
    ...(seed === undefined ? {} : { seed: Number(seed) }),
    knobs: knobsIn(knobs),
  }
}

/** `rate=100, mode=fast`, or the same with `&`, as knob → value. */
function knobsIn(text: string): Readonly<Record<string, string>> {
  const pairs = text.matchAll(/([\w-]+)=([^,&\s]+)/g)
  return Object.fromEntries([...pairs].map(([, name, value]) => [name!, value!]))
}

/** A heading or a check's name as an address writes it: `every-sale-ends`. */
export function slugOf(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-|-$/g, '')
}
