// @module-tag real-time
/** A program reaches no server that the shell or a `.env` file names, except with `--env`. */

import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { describe, expect, onTestFinished, type TestContext, test, vi } from 'vitest'
import type { ProgramVerdict } from '../../app/simulation/judging/exercise/program-report.ts'
import { requiresPosix } from '../support/prerequisites.ts'
import { createTestFolder, writeFiles } from '../support/temporary-files.ts'
import { programsFolder, runProgramCommand, skipIfBusy } from './run-program.ts'

const command = `'${process.execPath}' '${programsFolder}/configured.mjs'`
const service = ['--service', `receiver=${command}`]

async function startMock() {
  const server = createServer((_, response) => response.end())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const { port } = server.address() as AddressInfo
  const mock = { port, url: `http://127.0.0.1:${port}/send`, connections: 0 }
  server.on('connection', () => mock.connections++)
  return mock
}

/** Returns a folder with a `.env` file as Windows saves it, and with the lab in `lab`. */
async function createProject(...lines: string[]): Promise<string> {
  const folder = createTestFolder('orrery-addresses-')
  await runProgramCommand(folder, 'new', 'lab', '--template', 'webhook')
  const settings = JSON.parse(readFileSync(path.join(folder, 'lab/settings.json'), 'utf8'))
  writeFiles(folder, {
    '.env': `\ufeff${['# The settings of the service', ...lines].join('\r\n')}`,
    'lab/settings.json': JSON.stringify({ ...settings, versionsQuery: null }),
  })
  return folder
}

function setShellVariables(variables: Record<string, string>): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value)
  onTestFinished(() => void vi.unstubAllEnvs())
}

async function judge(context: TestContext, folder: string, ...args: string[]) {
  const { code, out, error } = await runProgramCommand(folder, ...args, '--json')
  expect(out, error).toMatch(/^\{/)
  const { verdict }: { verdict: ProgramVerdict } = JSON.parse(out)
  skipIfBusy(context, verdict)
  return { code, verdict, error }
}

describe.runIf(requiresPosix())('the addresses of a program', { timeout: 120_000 }, () => {
  test('one message names every variable that was reached', async (context) => {
    const [production, sandbox] = [await startMock(), await startMock()]
    const folder = await createProject(
      `export MAILER_URL="${production.url}"`,
      `REDIS_URL=redis://127.0.0.1:${production.port}`,
      `AUDIT_PORT=${production.port}`,
      `UNUSED_URL=${production.url}`,
      'DB_HOST=127.0.0.1',
      `DB_PORT=${production.port}`,
    )
    setShellVariables({ MAILER_URL: sandbox.url })
    const { code, verdict } = await judge(context, folder, 'sweep', './lab', ...service)
    expect([code, production.connections, sandbox.connections]).toEqual([4, 0, 0])
    expect(verdict).toMatchObject({
      reason: expect.stringContaining('through AUDIT_PORT, MAILER_URL and REDIS_URL.'),
      remedy: expect.stringContaining('--env AUDIT_PORT=VALUE --env MAILER_URL=VALUE --env REDIS'),
    })
  })

  test('--env supplies a server, and an unused address changes nothing', async (context) => {
    const [production, sandbox] = [await startMock(), await startMock()]
    const folder = await createProject(
      `MAILER_URL=${production.url}`,
      `REDIS_URL=redis://127.0.0.1:${production.port}`,
      `UNUSED_URL=${production.url}`,
      'DB_HOST=localhost',
      `DB_PORT=${production.port}`,
      'DB_USER=shop',
      'HOST=localhost',
      'APP_ENV=production',
    )
    setShellVariables({ APP_ENV: 'test', GITHUB_API_URL: production.url })
    const options = ['--env', `MAILER_URL=${sandbox.url}`, '--env', 'REDIS_URL=']
    const { verdict, error } = await judge(context, folder, 'run', './lab', ...service, ...options)
    expect([verdict, production.connections]).toEqual([{ result: 'passed' }, 0])
    expect(sandbox.connections).toBeGreaterThan(0)
    expect(error).toContain('APP_ENV is test')
    expect(error).not.toMatch(/UNUSED_URL|GITHUB_API_URL/)
  })

  test('names the variable of a listener that it took for a server', async (context) => {
    const folder = await createProject('HOOKS_PORT=8080', 'AUDIT_HOST=localhost', 'HOST=127.0.0.1')
    const { code, verdict } = await judge(context, folder, 'run', './lab', ...service)
    expect([code, verdict]).toMatchObject([
      1,
      { remedy: expect.stringContaining('with HOOKS_PORT=$PORT') },
    ])
  })

  test('does not start a program whose loader overrides the environment', async () => {
    const production = await startMock()
    const folder = await createProject(`MAILER_URL=${production.url}`)
    const program = `receiver=set -a; . ./.env; ${command}`
    const { code, error } = await runProgramCommand(folder, 'sweep', './lab', '--service', program)
    expect([code, production.connections]).toEqual([2, 0])
    expect(error).toMatch(/The command lets a .env file override .* MAILER_URL in .env/)
  })
})
