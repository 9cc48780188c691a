/** Converts a lab's services to a Node.js project that does not depend on Orrery. */

import { resolveVariantFiles } from '../../model/lab/lab-files.ts'
import { parseNote } from '../../model/lab/parse-note.ts'
import { isProtoFile } from '../../model/protobuf/generate-module.ts'
import type { ExportedProject, ExportObstacle } from '../../model/protocol/exported-project.ts'
import { noInputs } from '../../model/protocol/input-settings.ts'
import type { RunProblem, RunSpec } from '../../model/protocol/run-types.ts'
import { TraceReader } from '../../model/trace/reader.ts'
import type { Supervisor } from '../../simulation/supervisor/supervisor.ts'
import { createManifest } from './create-manifest.ts'
import { formatCompose } from './format-compose.ts'
import { formatJson, formatPackageFiles, formatSettings } from './format-package-files.ts'
import { formatReadme } from './format-readme.ts'
import { listExampleRequests } from './list-example-requests.ts'
import { formatGeneratorCommand, listGrpcExamples } from './list-grpc-commands.ts'
import { listServers } from './list-servers.ts'
import { selectServices } from './select-services.ts'
import { translateFiles } from './translate-files.ts'

export interface ProjectTemplate {
  /** The files that a project can have in `support/`. */
  readonly supportFiles: Readonly<Record<string, string>>
  /** The version of each package that the simulation runs or imitates. */
  readonly versions: Readonly<Record<string, string>>
}

/** After these problems, the code would not start outside Orrery either. */
const startupProblems: readonly RunProblem['code'][] = ['syntax', 'import', 'lab', 'boot']

const toObstacles = (problem: RunProblem): ExportObstacle[] =>
  (problem.parts ?? [problem]).map(({ file = 'lab.ts', line = 1, message }) => {
    return { file, line, message: message.replace(/^\S+:\d+: /, '') }
  })

/** Runs the lab once without faults, which tests the code and records the example requests. */
export async function createProject(
  supervisor: Supervisor,
  spec: RunSpec,
  template: ProjectTemplate,
): Promise<ExportedProject> {
  const { lab, variant, scenario, knobs } = spec
  const name =
    lab.id
      .toLowerCase()
      .match(/[a-z\d]+/g)
      ?.join('-') ?? 'project'
  const refuse = (obstacles: readonly ExportObstacle[]): ExportedProject => {
    return { name, files: {}, services: [], servers: [], obstacles, warnings: [] }
  }
  const trace = new TraceReader()
  const { result } = await supervisor.run(
    { ...spec, ...noInputs, faults: [], withoutScenarioFaults: true },
    (report) => {
      if (report.type === 'trace') trace.append(report)
    },
  ).done
  if (result.error && startupProblems.includes(result.error.code))
    return refuse(toObstacles(result.error))
  const {
    lab: description,
    deployment,
    error,
  } = await supervisor.describe(lab, { scenario, knobs })
  if (!description || !deployment) return refuse(toObstacles(error!))

  const code = resolveVariantFiles(lab.files, variant, spec.code)!
  const selection = selectServices(deployment, translateFiles(code, description.services), trace)
  if (selection.obstacles.length > 0) return refuse(selection.obstacles)
  if (deployment.services.filter(({ component }) => component === 'cache').length > 1) {
    const message = 'An exported project has one Redis server, but this lab has several caches.'
    return refuse([{ file: 'lab.ts', line: 1, message }])
  }

  const packages = new Set(selection.files.flatMap((file) => file.packages))
  const supportFiles = new Set(selection.files.flatMap((file) => file.supportFiles))
  supportFiles.add('start.ts').add('manifest.ts')
  if (deployment.databases.length > 0) supportFiles.add('create-databases.ts')
  if (deployment.databases.length > 0 || supportFiles.has('database.ts')) packages.add('pg')
  const servers = listServers(packages, deployment)
  const urls = servers.flatMap((it) => (it.containerUrl ? [[it.variable, it.containerUrl]] : []))
  const manifest = createManifest(name, selection.services, deployment, Object.fromEntries(urls))
  if (manifest.topics) supportFiles.add('create-topics.ts')
  const examples = listExampleRequests(trace, manifest)
  if (examples.some((command) => command.includes('sign-token.ts')))
    supportFiles.add('sign-token.ts')

  const note = parseNote(lab.files['note.md'] ?? '')
  const title = note.ok ? note.value.title : name
  const files: Record<string, string> = {
    'README.md': formatReadme({
      title,
      variant,
      manifest,
      servers,
      selection,
      supportFiles,
      examples,
      grpcExamples: supportFiles.has('grpc-server.ts') ? listGrpcExamples(trace, manifest) : [],
      generatorCommands: selection.files
        .filter(({ path }) => isProtoFile(path))
        .map(({ path }) => formatGeneratorCommand(path, template.versions['@bufbuild/protobuf']!)),
    }),
    'compose.yaml': formatCompose(name, manifest, servers),
    'services.json': formatJson(manifest),
    ...formatPackageFiles(name, packages, template.versions),
  }
  for (const { path, text } of selection.files) files[path] = text
  const allCode = selection.files.map(({ text }) => text).join('\n')
  const settings = formatSettings(description.knobs, deployment.knobs, allCode)
  for (const file of supportFiles)
    files[`support/${file}`] = file === 'settings.ts' ? settings : template.supportFiles[file]!
  const services = selection.services.map((service) => service.name)
  const warnings = selection.files.flatMap((file) => file.warnings)
  const titles = servers.map((server) => server.title)
  return { name, files, services, servers: titles, obstacles: [], warnings }
}
