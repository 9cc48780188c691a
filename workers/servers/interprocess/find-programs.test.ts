import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readMachineInfo } from '../../../app/simulation/supervisor/machine-info.ts'
import { requiresPosix } from '../../../tests/support/prerequisites.ts'
import { findRabbitMqPrograms } from './find-programs.ts'

test.runIf(requiresPosix()).each([
  ['the target of a link', 'real/rabbitmq-server', [], 'real/rabbitmq-server'],
  ['a wrapper under the name of its link', 'real/wrapper', [], 'bin/rabbitmq-server'],
  [
    'the script behind a wrapper',
    'real/wrapper',
    ['lib/rabbitmq/sbin/rabbitmq-server'],
    'lib/rabbitmq/sbin/rabbitmq-server',
  ],
])('starts %s', (_name, target, others, expected) => {
  const folder = realpathSync(mkdtempSync(path.join(os.tmpdir(), 'orrery-programs-')))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const file of ['bin/erl', 'bin/epmd', target, ...others]) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true })
    writeFileSync(path.join(folder, file), '')
  }
  symlinkSync(path.join(folder, target), path.join(folder, 'bin/rabbitmq-server'))
  const machine = readMachineInfo({ ORRERY_RABBITMQ: folder }, path.delimiter, os.tmpdir())
  expect(findRabbitMqPrograms(machine)?.server).toBe(path.join(folder, expected))
})
