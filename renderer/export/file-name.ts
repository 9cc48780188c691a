/** What a saved file is called: the run it is of, and what of it. */
import type { RunState } from '../current-run/run-state.ts'

/** `outbox-naive-crash-between-seed7-sequence.svg`, in letters that every file system takes. */
export function fileNameOf({ result, spec }: RunState, what: string, ending: string): string {
  const { lab, variant, scenario, seed } = result ?? spec ?? {}
  const parts = [lab, variant, scenario, `seed${seed}`, what]
  const name = parts
    .join('-')
    .normalize('NFKD')
    .replace(/[^\w.-]+/g, '-')
    .replace(/-{2,}/g, '-')
    .replace(/^[-.]+|[-.]+$/g, '')
  return `${name.slice(0, 180)}.${ending}`
}
