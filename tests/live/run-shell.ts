/** Runs the real command-line clients. */
import { execFile, spawnSync } from 'node:child_process'
import path from 'node:path'

const folders = [process.env.ORRERY_POSTGRES, process.env.ORRERY_REDIS].flatMap((it) =>
  it ? path.join(it, 'bin') : [],
)
const env = {
  ...process.env,
  PATH: [process.env.PATH, ...folders].join(path.delimiter),
  no_proxy: '*',
}

export const python = '/usr/bin/python3'
export const hasClients =
  spawnSync('bash', ['-c', `type curl psql redis-cli && ${python} -c 'import pika'`], { env })
    .status === 0

/** Returns the output and the errors of a command line. */
export function runShell(command: string, input = ''): Promise<string> {
  return new Promise((resolve) => {
    execFile('bash', ['-c', `{ ${command}\n} 2>&1`], { env }, (_, out) => resolve(out))
      .stdin!.on('error', () => {})
      .end(input)
  })
}
