/** The roles of color in a figure. A shape or a label always accompanies a color. */
export const tones = {
  /** What the figure is about, or the old version. */
  subject: { line: 'var(--subject)', fill: 'var(--subject-bg)' },
  /** What the subject is contrasted with, or the new version. */
  other: { line: 'var(--other)', fill: 'var(--other-bg)' },
  third: { line: 'var(--third)', fill: 'var(--third-bg)' },
  /** A resource that is spent, such as tokens, money, or pages. */
  cost: { line: 'var(--cost)', fill: 'var(--cost-mid)' },
  context: { line: 'var(--line2)', fill: 'var(--raised)' },
  /** Only faults and harm. A correct rejection is not a failure. */
  failure: { line: 'var(--fail)', fill: 'var(--fail-bg)' },
} as const

export type Tone = keyof typeof tones

/** The colors of text. */
export const inks = {
  strong: 'var(--ink)',
  normal: 'var(--ink2)',
  faint: 'var(--ink3)',
  subject: 'var(--subject)',
  other: 'var(--other)',
  third: 'var(--third)',
  failure: 'var(--fail)',
  inverse: 'var(--paper)',
} as const

export type Ink = keyof typeof inks
