/**
 * Builds programs in other languages from their pinned dependencies. A build is kept in the
 * temporary folder under the hash of its sources and prerequisites, because it needs the network
 * and a lot of time.
 */

import { exec, execFileSync, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { starterToolchains } from '../../app/content/starters/starter-toolchains.ts'
import type { StarterLanguage } from '../../app/content/starters/starter-types.ts'
import { requires } from './prerequisites.ts'

interface Toolchain {
  /** A command that succeeds if the prerequisites of the starters are installed. */
  readonly probe: string
  readonly build: string
}

const toolchains: Readonly<Record<StarterLanguage, Toolchain>> = {
  python: {
    probe: 'python3 -c "import ensurepip, sys; sys.exit(sys.version_info < (3, 15))"',
    build: 'python3 -m venv .venv && .venv/bin/pip install -q --no-compile -r requirements.txt',
  },
  go: {
    probe: 'go list -f "{{context.ReleaseTags}}" runtime | grep -qF go1.27',
    build: 'go build -o program .',
  },
  java: {
    probe: 'javac --release 25 -version && mvn -v | grep -qE "Maven (3[.][1-9][0-9]|[4-9])"',
    build: 'mvn -q -B compile dependency:copy-dependencies',
  },
}

/** A JVM that runs for a few seconds would spend most of its CPU time on optimizing code. */
export const javaVariables = { JAVA_TOOL_OPTIONS: '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' }

/** Runs a command line, and returns its output. */
export async function runToolchain(command: string, cwd: string): Promise<string> {
  const env = { ...process.env, ...javaVariables }
  try {
    return (await promisify(exec)(command, { cwd, env, maxBuffer: 2 ** 26 })).stdout
  } catch (error) {
    // Maven and Ruff print their errors to the standard output.
    const { message, stdout } = error as Error & { stdout: string }
    throw new Error(`${message}\n${stdout}`)
  }
}

export function hasToolchain(language: StarterLanguage): boolean {
  const { probe } = toolchains[language]
  const { prerequisites } = starterToolchains[language]
  const isInstalled = process.platform !== 'win32' && spawnSync('sh', ['-c', probe]).status === 0
  return requires(isInstalled, prerequisites)
}

function hashBuild(language: StarterLanguage, folder: string): string {
  const hash = createHash('sha256').update(starterToolchains[language].prerequisites)
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name))
  for (const file of files.sort())
    hash.update(path.relative(folder, file)).update(readFileSync(file))
  return hash.digest('hex').slice(0, 16)
}

/** Returns the folder of the built copy. */
export function buildProject(language: StarterLanguage, source: string): string {
  const folder = path.join(os.tmpdir(), `orrery-test-${language}-${hashBuild(language, source)}`)
  const marker = path.join(folder, '.built')
  if (existsSync(marker)) return folder
  rmSync(folder, { recursive: true, force: true })
  cpSync(source, folder, { recursive: true })
  const env = { ...process.env, ...javaVariables }
  execFileSync('sh', ['-c', `${toolchains[language].build} 1>&2`], { cwd: folder, env })
  writeFileSync(marker, '')
  return folder
}
