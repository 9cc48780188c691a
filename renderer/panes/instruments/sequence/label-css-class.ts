/** Returns the CSS classes for a label next to a mark or on an arrow. */
export function getSequenceLabelClass(flags: {
  /** True if the label is next to a mark instead of on an arrow. */
  side: boolean
  isAfterCursor: boolean
  now: boolean
  failed: boolean
}): string {
  const activeFlags = Object.entries(flags).filter(([, isSet]) => isSet)
  return ['lbl', 'halo', ...activeFlags.map(([name]) => name)].join(' ')
}
