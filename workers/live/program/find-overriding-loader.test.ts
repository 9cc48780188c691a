import { expect, test } from 'vitest'
import { createTestFolder, writeFiles } from '../../../tests/support/temporary-files.ts'
import { findOverridingLoader } from './find-overriding-loader.ts'

function find(files: Record<string, string>, command: string): string | undefined {
  const folder = createTestFolder('orrery-loader-')
  writeFiles(folder, files)
  return findOverridingLoader(folder, command)?.place
}

const start = (script: string) => ({
  'package.json': JSON.stringify({ scripts: { start: script } }),
})

test.for([
  [
    { 'app/config.py': '\nload_dotenv(\n  find_dotenv(),\n  override=True)' },
    'uv run app',
    'app/config.py:2',
  ],
  [{ 'a.py': 'config = dotenv_values(".env")' }, 'python a.py', 'a.py:1'],
  [{ 'a.js': "require('dotenv').config({ path: f(), override: true })" }, 'node .', 'a.js:1'],
  [{ 'a.mjs': 'Object.assign(process.env, parseEnv(text))' }, 'node a.mjs', 'a.mjs:1'],
  [{ 'cmd/main.go': '_ = godotenv.Overload()' }, './server', 'cmd/main.go:1'],
  [
    { 'scripts/run.sh': 'set -a\n. ./.env\nexec node a.js' },
    'sh scripts/run.sh',
    'scripts/run.sh:2',
  ],
  [start('env-cmd node a.js'), 'npm start', 'The script "start" in package.json'],
  [{}, 'set -a; source .env.local; ./server', 'The command'],
  [{}, 'export $(grep -v "^#" .env | xargs) && ./server', 'The command'],
  [{}, 'dotenv run -- python a.py', 'The command'],
] as const)('finds the loader in %j with `%s`', ([files, command, place]) => {
  expect(find(files, command)).toBe(place)
})

test.for([
  [{ 'a.py': 'load_dotenv()\nsave(override=True)\n# load_dotenv(override=True)' }, 'python a.py'],
  [{ 'a.py': 'config = {**dotenv_values(".env"), **os.environ}' }, 'python a.py'],
  [{ 'a.js': 'logger.config({ override: true })' }, 'node --env-file=.env a.js'],
  [{ 'tests/a.py': 'load_dotenv(override=True)', 'deploy.sh': 'source .env' }, 'python a.py'],
  [{ 'env/pyvenv.cfg': '', 'env/lib/a.py': 'load_dotenv(override=True)' }, 'python a.py'],
  [start('env-cmd node a.js'), 'node a.js'],
  [{}, '. .env/bin/activate && dotenv run --no-override python a.py'],
] as const)('accepts %j with `%s`', ([files, command]) => {
  expect(find(files, command)).toBeUndefined()
})
