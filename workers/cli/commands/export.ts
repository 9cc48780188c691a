/** The `export` command writes a lab's services as a Node.js project. */
import { createProject } from '../../../app/content/project/create-project.ts'
import { readProjectTemplate, writeProject } from '../../project-folder.ts'
import type { CliRequest } from '../args/parsed-command-types.ts'
import { UsageError } from '../args/usage-error.ts'
import { joinFolderPath, listOwnEntries, statIfPresent } from '../lab-folder/paths.ts'
import { type CliCommandContext, resolveCliRun } from '../resolve-run-arguments.ts'

/** Returns the exit code, which is 1 if the code cannot be exported. */
export async function executeExportCommand(
  context: CliCommandContext,
  { run, folder, json }: Extract<CliRequest, { command: 'export' }>,
): Promise<number> {
  const { terminal, supervisor } = context
  const stats = statIfPresent(folder)
  if (
    stats !== null &&
    (!stats.isDirectory() || listOwnEntries(folder).some((it) => it !== '.git'))
  )
    throw new UsageError(`${folder} already exists and is not an empty folder. Choose another one.`)
  const { spec } = await resolveCliRun(context, run)
  const end = terminal.progress(() => `Exporting ${spec.lab.id} …`, 'never')
  const project = await createProject(supervisor, spec, readProjectTemplate(context.folder))
  end()
  try {
    writeProject(folder, project.files)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new UsageError(`Cannot write to ${folder} (${code}). Specify a writable folder.`)
  }
  const { services, servers, obstacles, warnings } = project
  const files = Object.keys(project.files)
  if (json)
    await terminal.print(JSON.stringify({ folder, files, services, servers, obstacles, warnings }))
  else if (obstacles.length === 0)
    await terminal.print(
      `Wrote ${files.length} files to ${folder}. To run the project, see ${joinFolderPath(folder, 'README.md')}.`,
      ...warnings.map(({ file, line, message }) => `  ${file}:${line}: ${message}`),
    )
  else {
    terminal.printError(`Nothing was exported, because these lines cannot run on plain Node.js:`)
    for (const { file, line, message } of obstacles)
      terminal.printError(`  ${file}:${line}: ${message}`)
  }
  return obstacles.length === 0 ? 0 : 1
}
