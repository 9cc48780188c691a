import { patternVariantId } from '../../model/lab/lab-files.ts'
import { formatList } from '../../model/lab/name-suggestions.ts'
import { firstPort, type ProjectManifest } from './create-manifest.ts'
import type { ProjectServer } from './list-servers.ts'
import type { ServiceSelection } from './select-services.ts'

interface ReadmeContents {
  readonly title: string
  readonly variant: string
  readonly manifest: ProjectManifest
  readonly servers: readonly ProjectServer[]
  readonly selection: ServiceSelection
  readonly supportFiles: ReadonlySet<string>
  readonly examples: readonly string[]
  readonly grpcExamples: readonly string[]
  readonly generatorCommands: readonly string[]
}

const code = (text: string): string => `\`${text}\``
const joinPresent = (separator: string, parts: readonly (string | false | undefined)[]): string =>
  parts.filter(Boolean).join(separator)

function formatShellBlock(text: string): string {
  let fence = '```'
  while (text.includes(fence)) fence += '`'
  return `${fence}sh\n${text}\n${fence}`
}

const formatTable = (header: readonly string[], rows: readonly string[][]): string =>
  [header, header.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n')

export function formatReadme(contents: ReadmeContents): string {
  const { title, variant, examples } = contents
  return `${joinPresent('\n\n', [
    `# ${title}`,
    'This project was exported from an Orrery lab. The code is in `services/`, and `support/` replaces what the lab provided.',
    variant !== patternVariantId &&
      `**The code started from the variant ${code(variant)}, which can have a deliberate flaw.** See the lesson.`,
    formatWarnings(contents),
    '## Run it',
    formatInstructions(contents),
    '## Send requests',
    examples.length > 0
      ? "The lab's clients sent these requests. Run them in this order, from this folder, in a shell such as Bash. If a read misses an earlier write, repeat it."
      : "The lab's clients sent no successful HTTP request, so there are no examples.",
    examples.length > 0 && formatShellBlock(examples.join('\n\n')),
    formatGrpc(contents),
    '## Services',
    formatServices(contents),
    '## What stayed behind',
    formatDifferences(contents),
  ])}\n`
}

function formatGrpc({ grpcExamples, generatorCommands }: ReadmeContents): string | false {
  if (generatorCommands.length === 0) return false
  return joinPresent('\n\n', [
    '## gRPC',
    grpcExamples.length > 0 &&
      '`support/grpc-server.ts` serves gRPC over HTTP/2 on the same port as Connect. With [grpcurl](https://github.com/fullstorydev/grpcurl):',
    grpcExamples.length > 0 && formatShellBlock(grpcExamples.join('\n\n')),
    'After you edit a `.proto` file, generate its `_pb.ts` file again:',
    formatShellBlock(generatorCommands.join('\n\n')),
  ])
}

function formatWarnings({ selection }: ReadmeContents): string | false {
  const lines = selection.files.flatMap(({ path, warnings }) =>
    warnings.map(({ message }) => `- ${code(path)}: ${message}`),
  )
  return lines.length > 0 && `## Addresses to change\n\n${lines.join('\n')}`
}

function formatInstructions({ manifest, servers }: ReadmeContents): string {
  const needs = (title: string): boolean => servers.some((server) => server.title === title)
  const hosts = servers.map(({ host }) => host).join(' ')
  return joinPresent('\n\n', [
    'With Docker:',
    formatShellBlock('docker compose up --build'),
    'If a port is in use, find its variable in `compose.yaml`, and set it to another number in a file named `.env`.',
    `Or with ${formatList(['Node.js 26 or later', ...servers.map(({ title }) => title)])}:`,
    formatShellBlock('npm install\nnpm start'),
    '`npm start` reads these variables from the environment or from a file named `.env`:',
    formatTable(
      ['Variable', 'Default'],
      [
        ...servers.map(({ variable, localUrl }) => [variable, localUrl].map(code)),
        ['FIRST_PORT', String(firstPort)].map(code),
        ['LISTEN_ADDRESS', '127.0.0.1'].map(code),
      ],
    ),
    joinPresent('\n', [
      hosts && `The defaults match the servers of \`docker compose up ${hosts}\`.`,
      needs('PostgreSQL') && 'The PostgreSQL login must be able to create databases.',
      needs('RabbitMQ') &&
        'Give this project its own RabbitMQ virtual host, because its queues have common names.',
      manifest.topics &&
        'The project creates the Kafka topics in `services.json`, which keep their records without a time limit.',
    ]),
  ])
}

function formatServices({ manifest: { instances }, supportFiles }: ReadmeContents): string {
  const optional = instances
    .filter(({ isOptional }) => isOptional)
    .map(({ name }) => name)
    .join(' ')
  const rows = instances.map(({ name, portOffset, database, schema }) => [
    code(name),
    portOffset === undefined ? '' : String(firstPort + portOffset),
    joinPresent(', schema ', [database && code(database), schema && code(schema)]),
  ])
  const notes = joinPresent('\n', [
    '- `services.json` lists the processes for `npm start`, and `compose.yaml` lists them for Docker.',
    optional &&
      `- Some services start only on request: \`npm start -- ${optional}\` or \`docker compose up ${optional}\`.`,
    supportFiles.has('settings.ts') &&
      "- `support/settings.ts` has the lab's parameters and the variables that override them.",
    supportFiles.has('database.ts') &&
      '- Each service applies its `migrate` calls when it first starts. To change a table, add a call. If you change the text of an applied one, drop the database, for example with `docker compose down --volumes`.',
  ])
  return `${formatTable(['Process', 'Port', 'Database'], rows)}\n\n${notes}`
}

function formatDifferences({ manifest, selection, supportFiles }: ReadmeContents): string {
  const { instances } = manifest
  const paths = selection.files.map(({ path }) => path)
  const versions = paths.filter((path) => path.includes('@')).map(code)
  const omitted = selection.omitted.map(code)
  return joinPresent('\n', [
    '- **Faults, loads, and checks.** To see a failure, stop a server, or kill a service by the process ID that `npm start` prints.',
    '- **Modeled CPU time, latency, and capacity.** A service that the lab overloads can be fast here. The timeouts in the code suit a short simulation, so choose your own.',
    omitted.length > 0 && `- **Code that needs Orrery's SDK:** ${formatList(omitted)}.`,
    versions.length > 0 &&
      `- **Deployments.** No process runs ${formatList(versions)} until you change its command.`,
    instances.some(
      ({ name, service, portOffset }) => name !== service && portOffset !== undefined,
    ) &&
      "- **Automatic load balancing.** With `npm start`, a service's URL leads to its first instance.",
    instances.some(({ database }) => database) &&
      '- **Database isolation.** All services use one PostgreSQL server and one login, without read replicas.',
    supportFiles.has('metrics.ts') &&
      '- **Charts.** Set `NODE_DEBUG=metrics` to print the metrics.',
    supportFiles.has('tracing.ts') && '- **Traces.** `support/tracing.ts` records nothing.',
    joinPresent(' ', [
      '\nAll ports are open only on loopback. Before you deploy this code, replace each password and secret, and add the authentication that the lab omits.',
      paths.some((path) => path.startsWith('services/simulation/')) &&
        'Also replace the sample data and the stand-ins in `services/simulation/`.',
    ]),
  ])
}
