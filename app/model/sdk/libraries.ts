/**
 * Lists the npm packages that services can import. The build bundles them into `out/libraries`.
 *
 * To add a library:
 *
 * 1. Pin the package in `devDependencies`, and list it here with its entry points.
 * 2. If it loads a Node.js module that the realm lacks, add the module to
 *    `app/model/protocol/builtin-modules.ts` and implement it in `app/simulation/platform/modules`.
 * 3. Add a probe to `tests/libraries/probes`, which runs the same code in the simulation and on
 *    Node.js, and list the package in `docs/reference/libraries.md`.
 *
 * An upgrade can change the fingerprints of labs that use the library.
 */

export interface BundledPackage {
  readonly name: string
  /** The entry points in addition to the main one. For example, `cookie` is `hono/cookie`. */
  readonly subpaths?: readonly string[]
  /** The file of the npm package that implements a Node.js module, if their names differ. */
  readonly source?: string
}

export const bundledPackages: readonly BundledPackage[] = [
  { name: '@bufbuild/protobuf', subpaths: ['codegenv2', 'wire', 'wkt'] },
  {
    name: '@connectrpc/connect',
    subpaths: ['protocol', 'protocol-connect', 'protocol-grpc', 'protocol-grpc-web'],
  },
  { name: '@connectrpc/connect-node' },
  { name: '@opentelemetry/api' },
  { name: '@opentelemetry/context-async-hooks' },
  { name: '@opentelemetry/core' },
  { name: '@opentelemetry/exporter-trace-otlp-http' },
  { name: '@opentelemetry/resources' },
  { name: '@opentelemetry/sdk-trace' },
  { name: 'amqplib', subpaths: ['callback_api'] },
  { name: 'axios' },
  { name: 'axios-retry' },
  { name: 'cockatiel' },
  { name: 'cors' },
  { name: 'dataloader' },
  { name: 'dotenv', subpaths: ['config'] },
  { name: 'drizzle-orm', subpaths: ['node-postgres', 'pg-core'] },
  { name: 'express' },
  { name: 'graphql' },
  {
    name: 'hono',
    subpaths: [
      ...['basic-auth', 'bearer-auth', 'combine', 'context-storage', 'cookie', 'cors', 'factory'],
      ...['etag', 'http-exception', 'jwt', 'logger', 'request-id', 'timeout', 'validator'],
      ...['accepts', 'body-limit', 'csrf', 'html', 'ip-restriction', 'language', 'method-override'],
      ...['powered-by', 'pretty-json', 'route', 'secure-headers', 'timing', 'trailing-slash'],
      ...['mount', 'streaming'],
    ],
  },
  { name: 'jose', subpaths: ['errors'] },
  { name: 'kafkajs' },
  { name: 'kysely', subpaths: ['helpers/postgres', 'migration'] },
  { name: 'lru-cache' },
  { name: 'nanoid' },
  { name: 'opossum' },
  { name: 'p-limit' },
  { name: 'p-queue' },
  { name: 'p-retry' },
  { name: 'pg-boss' },
  { name: 'pino' },
  { name: 'rate-limiter-flexible' },
  { name: 'uuid' },
  { name: 'zod' },
]

/** Packages that implement Node.js modules or parts of the `pg` client. They are not advertised. */
export const supportPackages: readonly BundledPackage[] = [
  { name: 'buffer' },
  { name: 'events' },
  { name: 'pg-pool' },
  { name: 'pg-types' },
  { name: 'stream', source: 'readable-stream/lib/ours/browser.js' },
]

/** The packages that Orrery implements itself, on the simulated network and database. */
export const simulatedPackages = [
  '@hono/node-server',
  'orrery/storage',
  'pg',
  'redis',
  'ws',
] as const

export const getNpmPackageName = ({ name, source }: BundledPackage): string =>
  source?.split('/')[0] ?? name

/** Returns the name of a package's bundle. All bundles are in one folder. */
export const getLibraryFileName = (name: string): string => `${name.replace('/', '-')}.json`

/** Returns the import specifiers of a package, starting with the main one. */
export function listPackageSpecifiers({ name, subpaths = [] }: BundledPackage): readonly string[] {
  return [name, ...subpaths.map((subpath) => `${name}/${subpath}`)]
}
