import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { requiresLinux } from '../../tests/support/prerequisites.ts'
import { findCommandArguments } from './command-arguments.ts'

const commands = [
  ['run', 'retry'],
  ['--version'],
  ['--help'],
  ['-h'],
  ['misspelled'],
  ['replay', 'a b.orrery'],
  ['sql', 'retry', '--', 'select * from "events"', ''],
]
const windows = [
  [],
  ['a b.orrery', 'C.ORRERY'],
  ['file:///tmp/a%20b.orrery'],
  ['--data', 'run'],
  ['--data=folder', '--disable-gpu'],
]
const cases = [
  ...commands.map((args) => ({ args, expected: args })),
  ...windows.map((args) => ({ args, expected: null })),
]

test.each(cases)('finds $expected in $args', ({ args, expected }) => {
  expect(findCommandArguments(args)).toEqual(expected)
})

describe.runIf(requiresLinux())('the Linux launcher', () => {
  let folder: string
  beforeAll(() => {
    folder = mkdtempSync(path.join(os.tmpdir(), 'orrery launcher-'))
    copyFileSync('resources/linux/orrery', path.join(folder, 'orrery'))
    symlinkSync('orrery', path.join(folder, 'link'))
    const printArguments = '#!/bin/sh\nfor argument; do printf "%s\\n" "$argument"; done\n'
    writeFileSync(path.join(folder, 'orrery-bin'), printArguments, { mode: 0o755 })
  })
  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  const launch = (args: readonly string[], display: string) =>
    spawnSync(path.join(folder, 'link'), args, {
      env: { PATH: folder, DISPLAY: display },
      encoding: 'utf8',
    })

  test.each(cases)('passes on $args, and keeps the sandbox of a window', ({ args, expected }) => {
    const received = launch(args, ':1').stdout.split('\n').slice(0, -1)
    expect(findCommandArguments(received)).toEqual(expected)
    if (expected === null) expect(received).toEqual(args)
    else expect(received).toContain('--ozone-platform=headless')
  })

  test('explains that the window needs a display', () => {
    expect(launch([], '')).toMatchObject({ status: 1, stderr: expect.stringContaining('DISPLAY') })
    expect(launch(['list'], '').status).toBe(0)
  })
})
