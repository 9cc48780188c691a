/** The watchdog of the private PostgreSQL server stops it at any point of its startup. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import { watchdogScript } from '../../workers/postgres/server/watchdog.ts'
import { requiresPosix } from '../support/prerequisites.ts'

/** Ignores the first SIGQUIT, as PostgreSQL does before it has installed its handler. */
const slowServer = `
  let signals = 0
  process.on('SIGQUIT', () => {
    if (++signals === 1) return
    console.log('stopped')
    process.exit()
  })
  console.log('starting')
  setTimeout(() => console.log('abandoned'), 30_000)`

describe.runIf(requiresPosix())('the server watchdog', () => {
  test('stops a server that misses the first signal', { timeout: 60_000 }, async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'orrery-watchdog-'))
    const args = ['-c', watchdogScript, 'orrery', folder, process.execPath, '-e', slowServer]
    const child = spawn('/bin/sh', args, { cwd: folder })
    let output = ''
    child.stdout.on('data', (text) => (output += text))
    await once(child.stdout, 'data')
    child.stdin.end()
    await once(child, 'close')
    expect(output).toBe('starting\nstopped\n')
    expect(existsSync(folder)).toBe(false)
  })
})
