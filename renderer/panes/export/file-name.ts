import type { RunState } from '../../workspace/current-run/run-state.ts'

/**
 * Builds a portable file name that identifies the run, such as
 * `outbox-naive-crash-between-seed7-sequence.svg`.
 */
export function buildExportFileName(
  { result, spec }: RunState,
  suffix: string,
  extension: string,
): string {
  const { lab, variant, scenario, seed } = result ?? spec ?? {}
  const parts = [lab, variant, scenario, `seed${seed}`, suffix]
  const name = parts
    .join('-')
    .normalize('NFKD')
    .replace(/[^\w.-]+/g, '-')
    .replace(/-{2,}/g, '-')
    .replace(/^[-.]+|[-.]+$/g, '')
  return `${name.slice(0, 180)}.${extension}`
}
