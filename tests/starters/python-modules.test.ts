/** The modules that the Python starters share work with a live lab, and use nothing deprecated. */
import { execFile } from 'node:child_process'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { serveLab } from '../live/serve-lab.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { buildProject, hasToolchain } from '../support/toolchains.ts'

const modules = path.join(repositoryRoot, 'resources/starters/languages/python')

test.skipIf(!hasToolchain('python'))(
  'they survive closed connections, unroutable messages, and failing handlers',
  { timeout: 600_000, tags: ['slow'] },
  async () => {
    const project = buildProject('python', path.join(modules, 'project'))
    const lab = await serveLab('transactional-outbox')
    const folders = [project, path.join(modules, 'publisher'), path.join(modules, 'consumer')]
    const env = {
      PYTHONPATH: folders.join(path.delimiter),
      DATABASE_URL: lab.postgres.order,
      AMQP_URL: lab.amqp,
    }
    const script = path.join(import.meta.dirname, 'use_python_modules.py')
    const args = ['-B', '-W', 'error::DeprecationWarning', script]
    const { stdout } = await promisify(execFile)(`${project}/.venv/bin/python`, args, { env })
    expect(stdout).toBe('ok\n')
  },
)
