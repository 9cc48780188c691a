/** The recording of `serve --save` survives every way in which the command can end. */

import { readFileSync, rmSync, statSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { version } from '../../package.json' with { type: 'json' }
import { runOrreryCli } from '../support/build.ts'
import { requiresPosix } from '../support/prerequisites.ts'
import { createTestFolder } from '../support/temporary-files.ts'
import { serveLab } from './serve-lab.ts'

const patience = { timeout: 60_000 }
const readText = (file: string): string => readFileSync(file, 'utf8')

function placeOrder(url: string | undefined, id: string): Promise<Response> {
  const body = JSON.stringify({ id, item: 'lens' })
  return fetch(`${url}/orders`, { method: 'POST', body, headers: { authorization: 'Bearer s3cr' } })
}

async function readVerdict(file: string): Promise<string> {
  const { code, out, error } = await runOrreryCli('replay', file, '--json')
  expect(code, out + error).toBe(0)
  return JSON.parse(out).verdict
}

describe.runIf(requiresPosix())('serve --save', () => {
  test('writes a private file as the run grows, which replays after a kill', async () => {
    const lab = await serveLab('retry')
    await placeOrder(lab.http.shop, 'mine-1')
    await lab.waitFor(/outside the lab: authorization/)
    await placeOrder(lab.http.shop, 'mine-2')
    await expect.poll(() => readText(lab.file), patience).toContain('mine-2')
    lab.child.kill('SIGKILL')
    await lab.exited
    expect(statSync(lab.file).mode & 0o777).toBe(0o600)
    expect(readText(lab.file)).not.toContain('s3cr')
    expect(JSON.parse(readText(lab.file)).appVersion).toBe(version)
    expect(await readVerdict(lab.file)).toBe('unfinished')
  })

  test.each(['terminal', 'pipe'])('finishes the recording if its %s closes', async (closed) => {
    const lab = await serveLab('retry')
    await placeOrder(lab.http.shop, 'mine-1')
    lab.child.stdout.destroy()
    lab.child.stderr.destroy()
    if (closed === 'terminal') lab.child.kill('SIGHUP')
    // The command stops when it reports this request, so the response may not arrive.
    else await placeOrder(lab.http.shop, 'mine-2').catch(() => {})
    expect(await lab.exited).toEqual([0, null])
    expect(readText(lab.file)).toContain('mine-1')
    expect(await readVerdict(lab.file)).toBe('identical')
  })

  test('names another folder if its own cannot be written', async () => {
    const home = createTestFolder('orrery-home-')
    vi.stubEnv('HOME', home)
    onTestFinished(() => void vi.unstubAllEnvs())
    const lab = await serveLab('retry')
    rmSync(path.dirname(lab.file), { recursive: true })
    await placeOrder(lab.http.shop, 'mine-1')
    await expect.poll(lab.readErrors, patience).toContain(`The recording is in ${home}`)
    lab.child.kill('SIGINT')
    expect(await lab.exited).toEqual([1, null])
    expect(await readVerdict(/is in (\S+) instead/.exec(lab.readErrors())![1]!)).toBe('identical')
  })
})
