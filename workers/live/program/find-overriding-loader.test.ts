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

const makefile = {
  Makefile: [
    'include .env',
    "export $(shell sed 's/=.*//' .env)",
    'LOAD = set -a; . ./.env;',
    '.PHONY: dev run migrate',
    'dev: migrate',
    '\tnode a.js',
    'run:',
    '\tpython manage.py migrate',
    'migrate:',
    '\t@source .env && ./migrate',
    'serve:',
    '\t$(LOAD) node a.js',
    'all:',
    '\t$(MAKE) serve',
    'web:',
    '\tenv $(shell cat .env) node a.js',
  ].join('\n'),
}

test.for([
  [makefile, 'make', 'Makefile:10'],
  [makefile, 'make -s dev', 'Makefile:10'],
  [makefile, 'rm -f a && make all', 'Makefile:3'],
  [{ ...makefile, ...start('make web') }, 'npm start', 'Makefile:16'],
  [{ 'dev.mk': 'run:\n\t./a.sh', 'a.sh': '. .env' }, 'make -f dev.mk run', 'a.sh:1'],
  [{ justfile: 'set dotenv-load\nset dotenv-override\nrun:\n  ./a' }, 'just run', 'justfile:2'],
  [{ justfile: 'run port="80":\n  source .env; ./a' }, 'just run', 'justfile:2'],
  [
    { 'Taskfile.yml': 'tasks:\n  a:\n    deps: [b]\n  b:\n    cmds:\n      - . .env; ./a' },
    'task a',
    'Taskfile.yml:6',
  ],
  [{ 'mise.toml': '[env]\n_.file = ".env"' }, 'mise run dev', 'mise.toml:2'],
  [{ 'pyproject.toml': '[tool.poe]\nenvfile = ".env"' }, 'poe serve', 'pyproject.toml:2'],
  [
    { 'compose.yaml': 'services:\n  a:\n    env_file: .env' },
    'docker compose up',
    'compose.yaml:3',
  ],
  [{}, 'docker run --network host --env-file .env shop', 'The command'],
  [{}, 'pipenv run python a.py', 'The command'],
  [{}, 'honcho start', 'The command'],
  [{}, 'heroku local web', 'The command'],
  [{}, 'direnv exec . ./server', 'The command'],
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
  [{ 'api/run.sh': 'source .env' }, 'cd api && ./run.sh', 'api/run.sh:1'],
  [{ 'api/Makefile': makefile.Makefile }, 'make -C api web', 'api/Makefile:16'],
  [
    { 'api/package.json': start('env-cmd node a.js')['package.json'] },
    'npm --prefix api start',
    'The script "start" in api/package.json',
  ],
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
  [makefile, 'make run'],
  [makefile, 'node a.js migrate'],
  [{ justfile: 'set dotenv-load\nset dotenv-override := false\nrun:\n  ./a' }, 'just run'],
  [{ 'mise.toml': '[env]\n_.file = ".env"' }, 'node a.js'],
  [{}, 'PIPENV_DONT_LOAD_ENV=1 pipenv run python a.py'],
  [{}, 'foreman start -e /dev/null'],
  [{}, 'docker run -d --env-file .env mailer && node a.js'],
  [{}, '. .env/bin/activate && dotenv run --no-override python a.py'],
] as const)('accepts %j with `%s`', ([files, command]) => {
  expect(find(files, command)).toBeUndefined()
})
