/** Every starter, solution, and program of a template builds and is formatted. */

import { readdirSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import type { StarterFiles, StarterLanguage } from '../../app/content/starters/starter-types.ts'
import { programTemplateNames } from '../../workers/cli/args/template.ts'
import { readTemplate } from '../../workers/cli/lab-folder/read-template.ts'
import { createStarter, listStarters, readLanguageFiles } from '../../workers/starters.ts'
import { createTestFolder, writeFiles } from '../support/temporary-files.ts'
import { labsFolder } from '../support/test-scope.ts'
import { buildProject, hasToolchain, runToolchain } from '../support/toolchains.ts'

/** Returns each starter and each solution under a name that is valid for a package. */
function listProjects(language: StarterLanguage): [name: string, files: StarterFiles][] {
  return listStarters(labsFolder).flatMap((contract) => {
    const request = { contract, language, task: { title: 'Title' }, orreryCommand: 'orrery' }
    const { files, solutionFiles } = createStarter(labsFolder, request)
    const name = contract.exercise.replaceAll('-', '_')
    return [
      [`${name}_starter`, files],
      [`${name}_solution`, { ...files, ...solutionFiles }],
    ]
  })
}

/** The projects become packages of one project, so that each tool starts only once. */
function createCombinedProject(language: StarterLanguage, manifests: readonly string[]): string {
  const folder = createTestFolder('orrery-starters-')
  const shared = readLanguageFiles(labsFolder, language, [])
  for (const name of manifests) writeFiles(folder, { [name]: shared[name]! })
  return folder
}

describe('the projects', { tags: ['slow'], timeout: 1_200_000 }, () => {
  // Python has no build, so Ruff also finds its syntax errors and undefined names.
  test.runIf(hasToolchain('python'))('in Python', async () => {
    const tools = buildProject('python', path.join(import.meta.dirname, 'ruff'))
    const ruff = `'${tools}/.venv/bin/ruff'`
    const templates = programTemplateNames.map(
      (name) => [name, readTemplate(labsFolder, name, name).files] as const,
    )
    for (const [name, files] of [...listProjects('python'), ...templates]) {
      const folder = createTestFolder(`orrery-${name}-`)
      writeFiles(folder, files)
      const command = `${ruff} check --select E,F,I && ${ruff} format --check`
      expect(await runToolchain(command, folder), name).toMatch(/files already formatted/)
    }
  })

  test.runIf(hasToolchain('go'))('in Go', async () => {
    const folder = createCombinedProject('go', ['go.mod', 'go.sum'])
    const projects = listProjects('go')
    for (const [name, files] of projects)
      for (const [file, text] of Object.entries(files))
        if (file.endsWith('.go')) writeFiles(folder, { [`${name}/${file}`]: text })
    expect(await runToolchain('go build ./... && go vet ./... && gofmt -l .', folder)).toBe('')
    const packages = await runToolchain('go list ./...', folder)
    expect(packages.trim().split('\n')).toHaveLength(projects.length)
  })

  test.runIf(hasToolchain('java'))('in Java', async () => {
    const folder = createCombinedProject('java', ['pom.xml'])
    const projects = listProjects('java')
    for (const [name, files] of projects)
      for (const [file, text] of Object.entries(files)) {
        if (!file.endsWith('.java')) continue
        // The prefix keeps the order of the imports.
        const renamed = text.replace(/^(package|import) service\b/gm, `$&.${name}`)
        writeFiles(folder, { [file.replace('/service/', `/service/${name}/`)]: renamed })
      }
    await runToolchain('mvn -q compile spotless:check', folder)
    expect(readdirSync(path.join(folder, 'target/classes/service'))).toHaveLength(projects.length)
  })
})
