/** Follows a note from top to bottom, to know which run each of its places speaks of. */
import type { Token, Tokens } from 'marked'
import { type InstantAddress, instantAddress, type RunName, runNamed } from './link-syntax.ts'
import type { Instant } from './resolve-instant.ts'

/**
 * The run that a paragraph's first link names stays for the paragraphs below. One named later in a
 * paragraph is meant from there to the paragraph's end.
 */
export class Story {
  #stage: RunName | null = null
  #run: RunName | null = null
  #last: Instant | null = null
  #isInside = false

  /** The run that is spoken of here. */
  get run(): RunName | null {
    return this.#run
  }

  /** Reads a paragraph. What lies within it, a quotation's answers for one, is a part of it. */
  paragraph<T>(tokens: readonly Token[], read: () => T): T {
    if (this.#isInside) return read()
    const first = firstInstant(tokens)
    this.#stage = first?.run ?? this.#stage
    this.#run = this.#stage
    this.#last = null
    this.#isInside = true
    const result = read()
    this.#isInside = false
    return result
  }

  /** Reads one of several ends of a paragraph: each goes on from where the paragraph stood. */
  branch<T>(read: () => T): T {
    const [run, last] = [this.#run, this.#last]
    const result = read()
    this.#run = run
    this.#last = last
    return result
  }

  /** A link to an instant; one that names a run begins there anew. */
  instant({ run, what }: InstantAddress, pane: string | null): Instant {
    if (run !== null) {
      this.#run = run
      this.#last = null
    }
    const instant = { run: this.#run, what, pane, after: this.#last }
    this.#last = instant
    return instant
  }

  /** `{run scenario="…"}` and its like name a run for what is below. */
  live(name: Live['name'], settings: Readonly<Record<string, string>>): Instant {
    if (name === 'run' || settings.scenario !== undefined) this.#stage = runNamed(settings)
    const pane = {
      run: settings.show ?? 'latency',
      topology: null,
      sequence: name,
      table: 'tables',
    }
    // A table is looked at as it ended.
    const what = name === 'table' ? 'end' : ''
    return { run: this.#stage ?? runNamed(settings), what, pane: pane[name], after: null }
  }
}

/** The first link to an instant in there, however deep. */
function firstInstant(tokens: readonly Token[]): InstantAddress | null {
  for (const token of tokens) {
    const found =
      token.type === 'link'
        ? instantAddress((token as Tokens.Link).href)
        : firstInstant(within(token))
    if (found !== null) return found
  }
  return null
}

function within(token: Token): readonly Token[] {
  if (token.type === 'list') return (token as Tokens.List).items
  return 'tokens' in token && token.tokens ? token.tokens : []
}

/** `{run scenario="outage"}`: a run, and the pane it is best seen in. */
export interface Live {
  readonly kind: 'live'
  readonly name: 'run' | 'topology' | 'sequence' | 'table'
  readonly settings: Readonly<Record<string, string>>
  /** What it shows. */
  readonly at: Instant
}
