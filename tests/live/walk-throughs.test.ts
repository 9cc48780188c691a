/** Each walk-through works as copied, and its lab keeps its figure and its invariants. */

import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { formatShellCommand, type Shell } from '../../app/analysis/inputs/shell-commands.ts'
import type { LiveAccess } from '../../app/model/protocol/live-types.ts'
import { getLabFolder } from '../../workers/content-paths.ts'
import { readLiveSettings } from '../../workers/live/live-settings.ts'
import { createLivePassword, startLiveRun } from '../../workers/live/start-live-run.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { requires } from '../support/prerequisites.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder, selectedLabIds } from '../support/test-scope.ts'
import { hasClients, runShell } from './run-shell.ts'

const readSettings = (id: string) => readLiveSettings(labsFolder, getLabFolder(labsFolder, id))
const cases = selectedLabIds
  .filter((id) => readSettings(id).steps.length > 0)
  .map((id): [string, Shell] => [id, 'bash'])
if (spawnSync('pwsh', ['-Version']).status === 0)
  cases.push(['caching', 'powershell'], ['idempotency', 'powershell'])

const run = (command: string, shell: Shell) =>
  shell === 'bash'
    ? runShell(command)
    : runShell('pwsh -NoProfile -Command "$(cat)"', `Set-Alias curl.exe curl; ${command}`)

test.runIf(requires(hasClients, 'curl, psql, redis-cli, and pika')).each(cases)(
  '%s in %s',
  { timeout: 300_000 },
  async (id, shell) => {
    const [lab, settings] = [readLabFiles(labsFolder, id), readSettings(id)]
    const { id: scenario, seed } = (await supervisor.describe(lab)).lab!.scenarios[0]!
    const viewProblems = new Set<string>()
    let access: LiveAccess | undefined
    const live = startLiveRun(supervisor, {
      spec: { lab, variant: 'pattern', scenario, seed, knobs: {}, history: true },
      settings,
      password: createLivePassword(),
      firstPort: 0,
      ports: new Map(),
      onReady(ready) {
        access = ready
      },
      onActivity() {},
      onReport(report) {
        for (const view of (report.type === 'progress' && report.snapshot?.views) || [])
          if (view.kind === 'problem') viewProblems.add(view.message)
      },
    })
    try {
      await expect.poll(() => access, { timeout: 120_000 }).toBeDefined()
      for (const { title, input, crash, restart, expect: expected } of settings.steps) {
        if (input === undefined) {
          live.control({ kind: crash ? 'crash' : 'restart', target: crash ?? restart! })
          continue
        }
        const send = () => run(formatShellCommand(input, access!.addresses, shell)!, shell)
        // A person takes a moment between steps, so a read may be repeated.
        if (/^(select|GET) /.test(input.sql ?? input.method ?? ''))
          await expect
            .poll(send, { timeout: 20_000, interval: 500, message: title })
            .toMatch(new RegExp(expected!))
        else expect(await send(), title).toMatch(new RegExp(expected!))
      }
    } finally {
      live.stop()
    }
    const { done, recorded } = await live.done
    const { result, views = [] } = await supervisor.run(recorded!).done
    expect(result.fingerprint).toBe(done.result.fingerprint)
    expect([...viewProblems]).toEqual([])
    expect(views.flatMap((view) => (view.kind === 'problem' ? view.message : view.title))).toEqual(
      settings.views,
    )
    expect(
      result.checks.map((check) => (check.held ? check.id : check.witness?.because)).sort(),
    ).toEqual(settings.checks.toSorted())
  },
)
