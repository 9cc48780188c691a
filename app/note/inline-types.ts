/** What running text is made of. */
import type { RunName } from './link-syntax.ts'
import type { Instant } from './resolve-instant.ts'

/** Running text. */
export type Inline =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'strong' | 'emphasis' | 'struck'; readonly inside: readonly Inline[] }
  | { readonly kind: 'code'; readonly text: string }
  | { readonly kind: 'link'; readonly href: string; readonly inside: readonly Inline[] }
  /** `[21](=stillOut)`: a number of a run, and what it is there; null if no run was named. */
  | {
      readonly kind: 'number'
      readonly text: string
      readonly source: string
      readonly run: RunName | null
    }
  /** `[killed](@crash:order)`: an instant of a run. */
  | { readonly kind: 'instant'; readonly at: Instant; readonly inside: readonly Inline[] }
  /** `[1]`: the place in the code marked `// [1]`. */
  | { readonly kind: 'footnote'; readonly number: number }
  /** A word of the glossary; `term` is its entry. */
  | { readonly kind: 'term'; readonly term: string; readonly text: string }
  | { readonly kind: 'break' }
