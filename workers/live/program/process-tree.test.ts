import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { transformSync } from 'amaro'
import { describe, expect, onTestFinished, test } from 'vitest'
import { requires } from '../../../tests/support/prerequisites.ts'
import { startProcessTree } from './process-tree.ts'

/** Prints the IDs of the shell's child, and of a grandchild in a session of its own. */
const script = `
  const { spawn } = require('node:child_process')
  const other = spawn('sleep', ['120'], { detached: true, stdio: 'ignore' })
  console.log(process.pid, other.pid)`.replaceAll("'", '"')
const command = `'${process.execPath}' -e '${script}'; exit`
const options = { folder: os.tmpdir(), env: process.env }

/** A process that nothing has reaped yet is listed with the state Z. */
function listRunning(pids: string): string[] {
  const { stdout } = spawnSync('ps', ['-o', 'stat=', '-p', pids.replace(' ', ',')], {
    encoding: 'utf8',
  })
  return stdout.match(/^\s*[^Z\s]/gm) ?? []
}

const canRun = process.platform !== 'win32' && spawnSync('ps').status === 0

describe.runIf(requires(canRun, 'ps'))('a process tree', { timeout: 60_000 }, () => {
  test('is killed with the descendants that have left its group', async () => {
    let tree: ReturnType<typeof startProcessTree> | undefined
    const exits: string[] = []
    const pids = await new Promise<string>((onLine) => {
      tree = startProcessTree({ ...options, command, onLine, onExit: (it) => exits.push(it) })
    })
    expect(listRunning(pids)).toHaveLength(2)
    await tree!.kill()
    await expect.poll(() => listRunning(pids), { timeout: 30_000 }).toEqual([])
    expect(exits).toEqual([])
  })

  test('reports how its command ended, and its last output', async () => {
    const lines: string[] = []
    let tree: ReturnType<typeof startProcessTree> | undefined
    const reason = await new Promise<string>((onExit) => {
      const onLine = (line: string): void => void lines.push(line)
      tree = startProcessTree({ ...options, command: 'printf last >&2; exit 3', onLine, onExit })
    })
    await tree!.kill()
    expect([reason, lines]).toEqual(['exited with code 3', ['last']])
  })

  test('is paused and resumed as a whole', async () => {
    let tree: ReturnType<typeof startProcessTree> | undefined
    const pids = await new Promise<string>((onLine) => {
      tree = startProcessTree({ ...options, command, onLine, onExit() {} })
    })
    onTestFinished(() => tree!.kill())
    const countStopped = (): number => listRunning(pids).filter((it) => it.includes('T')).length
    tree!.pause()
    await expect.poll(countStopped, { timeout: 30_000 }).toBe(2)
    tree!.resume()
    await expect.poll(countStopped, { timeout: 30_000 }).toBe(0)
  })

  test('has no process that sees the end of another', async () => {
    const watcher =
      'console.log("ready"); process.stdin.on("end", () => console.log("end")).resume()'
    const parent = `require("node:child_process").spawn(process.execPath, ["-e", process.argv[1]], {
      detached: true, stdio: ["pipe", "inherit", "inherit"] })`
    const command = `'${process.execPath}' -e '${parent}' '${watcher}'`
    const lines: string[] = []
    const onLine = (line: string): void => void lines.push(line)
    const tree = startProcessTree({ ...options, command, onLine, onExit() {} })
    await expect.poll(() => lines, { timeout: 30_000 }).toEqual(['ready'])
    await tree.kill()
    expect(lines).toEqual(['ready'])
  })

  test('can finish its shutdown after SIGTERM has ended its shell', async () => {
    const program = `process.on("SIGTERM", () => setTimeout(() => process.exit(console.log("done")), 100))
      setTimeout(() => {}, 120000); console.log("ready")`
    const lines: string[] = []
    await new Promise((onExit) => {
      const command = `'${process.execPath}' -e '${program}'; exit`
      const onLine = (line: string): void => void (lines.push(line) === 1 && tree.terminate())
      const tree = startProcessTree({ ...options, command, onLine, onExit })
      onTestFinished(() => tree.kill())
    })
    expect(lines).toEqual(['ready', 'done'])
  })

  test('keeps the start of a line that is longer than any string', { tags: ['slow'] }, async () => {
    const command = "head -c 600000000 /dev/zero; printf '\\r\\na\\rb\\n\\nc\\n'"
    const lines: string[] = []
    const onLine = (line: string): void => void lines.push(line)
    const tree = startProcessTree({ ...options, command, onLine, onExit() {} })
    onTestFinished(() => tree.kill())
    await expect.poll(() => lines.length, { timeout: 50_000 }).toBe(5)
    expect(lines).toEqual(['\0'.repeat(500), 'a', 'b', '', 'c'])
  })

  test('and its temporary folder do not outlive a parent that gets SIGKILL', async () => {
    const source = readFileSync(path.join(import.meta.dirname, 'process-tree.ts'), 'utf8')
    const code = `${transformSync(source, { mode: 'strip-only' }).code}
      const folder = createTemporaryFolder().path
      const onLine = (pids) => console.log(JSON.stringify({ pids, folder }))
      startProcessTree({ command: process.argv[1], folder, env: process.env, onLine, onExit() {} })`
    const parent = spawn(process.execPath, ['--input-type=module', '-e', code, command])
    onTestFinished(() => void parent.kill('SIGKILL'))
    const [line] = await once(createInterface({ input: parent.stdout }), 'line')
    const { pids, folder } = JSON.parse(line)
    expect([listRunning(pids).length, existsSync(folder)]).toEqual([2, true])
    parent.kill('SIGKILL')
    await expect
      .poll(() => [listRunning(pids).length, existsSync(folder)], { timeout: 30_000 })
      .toEqual([0, false])
  })
})
