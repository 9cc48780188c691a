/**
 * `npm run shots -- [--lab ID,ID] [--readme] [--out DIR] [--failures] [--figures]` writes
 * screenshots of the given labs, or of every screen, to DIR (out/shots by default). `--readme`
 * updates the screenshots in docs/images instead. `--failures` takes one screenshot of each lab at
 * its first failure. `--figures` measures UI performance instead.
 */
import { spawn } from 'node:child_process'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'

const root = fileURLToPath(new URL('../..', import.meta.url))
const { values } = parseArgs({
  options: {
    out: { type: 'string' },
    readme: { type: 'boolean' },
    figures: { type: 'boolean' },
    failures: { type: 'boolean' },
    lab: { type: 'string' },
  },
})
const looks = values.figures ? 'figures' : values.failures ? 'failures' : 'shots'
const cli = path.join(root, 'node_modules', '@playwright', 'test', 'cli.js')
const child = spawn(process.execPath, [cli, 'test'], {
  cwd: root,
  stdio: 'inherit',
  env: {
    ...process.env,
    ORRERY_LOOKS: values.readme ? 'guide' : looks,
    ...(values.out ? { ORRERY_SHOTS: path.resolve(values.out) } : {}),
    ...(values.lab ? { ORRERY_LAB: values.lab } : {}),
  },
})
child.on('close', (code) => {
  process.exitCode = code ?? 1
})
