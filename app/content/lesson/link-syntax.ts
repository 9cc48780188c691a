/** Parses event link addresses, which have the form `@scenario/variant/selector:target`. */

/** A run as a lesson names it. The lab supplies defaults for missing fields. */
export interface RunReference {
  readonly scenario?: string
  readonly variant?: string
  readonly seed?: number
  /** The raw values. The lab's definition determines their types. */
  readonly knobs: Readonly<Record<string, string>>
  /** Present in a paragraph that has a slider. It counts such paragraphs from one. */
  readonly sliderParagraph?: number
}

/** A parsed but unresolved address of the form `@scenario/variant?knob=value/selector:target,n`. */
export interface EventLinkAddress {
  /** Null refers to the current run. */
  readonly run: RunReference | null
  /** A selector such as `crash:order,2`. It is empty if the address names only a run. */
  readonly selector: string
}

/** Returns null if `href` is not an event link. */
export function parseEventLinkAddress(href: string): EventLinkAddress | null {
  if (!href.startsWith('@')) return null
  const match = /^@([\w-]+)\/([\w-]+)(?:\?([^/]*))?(?:\/(.*))?$/.exec(href)
  if (match === null) return { run: null, selector: href.slice(1) }
  const [, scenario, variant, settings = '', selector = ''] = match
  return {
    run: { scenario: scenario!, variant: variant!, knobs: parseKnobSettings(settings) },
    selector,
  }
}

/** Returns the run that a live block's settings name. */
export function parseRunReference({
  scenario,
  variant,
  seed,
  knobs = '',
}: Readonly<Record<string, string>>): RunReference {
  return {
    ...(scenario === undefined ? {} : { scenario }),
    ...(variant === undefined ? {} : { variant }),
    ...(seed === undefined ? {} : { seed: Number(seed) }),
    knobs: parseKnobSettings(knobs),
  }
}

/** Parses knob settings such as `rate=100, mode=fast`. The separator can also be `&`. */
function parseKnobSettings(text: string): Readonly<Record<string, string>> {
  const pairs = text.matchAll(/(?<![\w-])([\w-]+)=([^,&\s]+)/g)
  return Object.fromEntries([...pairs].map(([, name, value]) => [name!, value!]))
}
