/** Replaces the parts of OpenTelemetry that need files, child processes, or `Function`. */
import { applyPackageEdits, type PackageEdit } from './package-edits.ts'

const edits: readonly PackageEdit[] = [
  ['core/dist/utils/lodash.merge.mjs', 'Function.prototype', 'Object.getPrototypeOf(Object)'],
  [
    'otlp-exporter-base/dist/platform/node/configuration/otlp-node-http-env-configuration.mjs',
    'import * as fs from "fs";',
    `import { refuse } from 'orrery:warnings';
    const fs = { readFileSync: () => refuse('A certificate file', 'A service has no files') };`,
  ],
]

/** The host detector reports no `host.id`, as on a platform that it does not know. */
export const replacedOpenTelemetrySources: Readonly<Record<string, string>> = {
  '@opentelemetry/resources/dist/detectors/platform/node/machine-id/getMachineId.mjs':
    "export { getMachineId } from './getMachineId-unsupported.mjs'",
}

/** Returns null for a file of another package. */
export const patchOpenTelemetry = (source: string, id: string): string | null =>
  applyPackageEdits('@opentelemetry', edits, source, id)
