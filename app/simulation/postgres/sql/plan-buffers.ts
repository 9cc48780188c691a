/** Makes the buffer counts of a query plan independent of what the buffer pool contains. */

const sharedBuffersText = /(?<=^\s*Buffers: )shared(?: (?:hit|read|dirtied|written)=\d+)+/

/**
 * Reports every access to a shared page as a hit. Orrery's own queries evict pages, and a run that
 * is displayed makes more of them, so PostgreSQL's counts of reads and writes would differ.
 */
export function countPlanReadsAsHits(rows: readonly unknown[]): void {
  for (const row of rows as Record<string, unknown>[]) {
    const plan = row['QUERY PLAN']
    if (typeof plan === 'string') row['QUERY PLAN'] = plan.replace(sharedBuffersText, rewriteText)
    else rewriteJson(plan)
  }
}

/**
 * Reports no buffers for planning, as on a connection that has long been in use. They count what
 * the backend's caches lack, and the triggers of a run that is displayed fill those caches.
 */
export function omitPlanningBuffers(rows: readonly unknown[]): unknown[] {
  const plans = (rows as Record<string, unknown>[]).map((row) => row['QUERY PLAN'])
  for (const entry of plans.filter(Array.isArray).flat()) {
    if (entry.Planning?.['Shared Hit Blocks']) entry.Planning['Shared Hit Blocks'] = 0
  }
  const at = plans.indexOf('Planning:')
  if (at < 0 || !String(plans[at + 1]).startsWith('  Buffers:')) return [...rows]
  const hasOtherDetails = String(plans[at + 2]).startsWith('  ')
  return rows.filter((_, i) => i !== at + 1 && (i !== at || hasOtherDetails))
}

function rewriteText(counts: string): string {
  const accesses = counts.match(/(?<=(?:hit|read)=)\d+/g) ?? []
  return `shared hit=${accesses.reduce((sum, count) => sum + Number(count), 0)}`
}

function rewriteJson(value: unknown): void {
  if (typeof value !== 'object' || value === null) return
  for (const child of Object.values(value)) rewriteJson(child)
  if (!('Shared Hit Blocks' in value && 'Shared Read Blocks' in value)) return
  Object.assign(value, {
    'Shared Hit Blocks': Number(value['Shared Hit Blocks']) + Number(value['Shared Read Blocks']),
    'Shared Read Blocks': 0,
    'Shared Dirtied Blocks': 0,
    'Shared Written Blocks': 0,
  })
}
