/** A program whose result is known from Node.js 26 with real servers. */
export interface ProductionProgram {
  readonly title: string
  /**
   * Plain JavaScript by service. `api` defines `run`, which is called once. Each service can use
   * `delay` and `work`, and it finds its port and the URLs in `env`, as in `env.WEB_URL`.
   */
  readonly services: { readonly api: string } & Readonly<Record<string, string>>
  /** The time counts from the call of `run`. A partition separates `api` from its target. */
  readonly fault?: {
    readonly kind: 'crash' | 'partition'
    readonly target: string
    readonly atMs: number
  }
  readonly result: unknown
  /** The simulation may have another result if it reports this warning. Otherwise, it has none. */
  readonly warning?: RegExp
  /** Whether the simulation has the real result despite its warning. */
  readonly keepsResult?: true
}

export const programPrelude =
  "import { setTimeout as delay } from 'node:timers/promises'; const { env } = process;"

export const usesPackage = ({ services }: ProductionProgram, name: string): boolean =>
  Object.values(services).some((code) => code.includes(`from '${name}'`))
