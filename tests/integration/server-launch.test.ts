/** The private PostgreSQL server starts whatever state its cached template is in. */

import {
  chmodSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import {
  launchPostgresServer,
  type PostgresLaunchOptions,
  postgresSuperuserName,
} from '../../workers/postgres/server/launch.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'
import { requires, requiresLinux } from '../support/prerequisites.ts'

vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 })

describe.runIf(requires(installedPostgresBinaries, 'a PostgreSQL server'))('server launch', () => {
  let temporary = ''
  let cache = ''
  const template = (...parts: string[]) => path.join(cache, readdirSync(cache)[0]!, ...parts)

  /** Starts a server, returns the first value of a query, and stops the server. */
  async function query(
    sql: string,
    options: Partial<PostgresLaunchOptions> = {},
  ): Promise<string | undefined> {
    const server = await launchPostgresServer({
      programs: installedPostgresBinaries!,
      temporary,
      cache,
      ...options,
    })
    try {
      const client = new pg.Client({
        ...server.address,
        user: postgresSuperuserName,
        database: 'postgres',
      })
      await client.connect()
      const { rows } = await client.query<string[]>({ text: sql, rowMode: 'array' })
      await client.end()
      return rows[0]?.[0]
    } finally {
      await server.stop()
    }
  }
  /** Every `initdb` run produces a different identifier, and copies share it. */
  const identifier = (options?: Partial<PostgresLaunchOptions>) =>
    query('select system_identifier from pg_control_system()', options)

  beforeAll(async () => {
    temporary = mkdtempSync(path.join(tmpdir(), 'orrery-launch-'))
    // When the tests run as root, the server runs as another user.
    chmodSync(temporary, 0o1777)
    cache = path.join(temporary, 'cache')
    await Promise.all([identifier(), identifier()])
  })
  afterAll(() => rmSync(temporary, { recursive: true, force: true }))

  test('concurrent first starts leave one template, which later starts use', async () => {
    expect(readdirSync(cache)).toHaveLength(1)
    expect(await identifier()).toBe(await identifier())
    expect(readdirSync(temporary)).toEqual(['cache'])
  })

  test.each<[string, () => void]>([
    [
      'an emptied template',
      () => {
        for (const name of readdirSync(template('data')))
          rmSync(template('data', name), { recursive: true })
      },
    ],
    [
      'a template with a zeroed control file',
      () => {
        const file = template('data', 'global', 'pg_control')
        writeFileSync(file, Buffer.alloc(statSync(file).size))
      },
    ],
  ])('%s is recreated', async (_, damage) => {
    const before = await identifier()
    damage()
    const after = await identifier()
    expect(after).not.toBe(before)
    expect(await identifier()).toBe(after)
    expect(readdirSync(temporary)).toEqual(['cache'])
  })

  test('the server starts when the cache cannot be created', async () => {
    expect(await query("select '1'", { cache: template('manifest.txt', 'cache') })).toBe('1')
  })

  /** Returns an installation whose programs run a shell script before the real ones. */
  function wrapPrograms(script: string) {
    const folder = mkdtempSync(path.join(temporary, 'programs-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    chmodSync(folder, 0o777)
    for (const name of ['initdb', 'postgres']) {
      const real = path.join(installedPostgresBinaries!.folder, name)
      const text = `#!/bin/sh\nname=${name} folder="${folder}" real="${real}"\n${script}\nexec "$real" "$@"\n`
      writeFileSync(path.join(folder, name), text, { mode: 0o755 })
    }
    return { programs: { ...installedPostgresBinaries!, folder }, cache: null }
  }

  test('the server runs with LC_ALL=C', async () => {
    // PostgreSQL removes LC_ALL from its own environment, so a wrapper records what it receives.
    const options = wrapPrograms('echo "$name $LC_ALL" >> "$folder/log"')
    await query('select 1', options)
    const lines = readFileSync(path.join(options.programs.folder, 'log'), 'utf8').trim().split('\n')
    expect(new Set(lines)).toEqual(new Set(['initdb C', 'postgres C']))
  })

  test.runIf(requiresLinux())('the path of the installation need not be UTF-8', async () => {
    const options = wrapPrograms(`if [ $name = initdb ]; then
      link="$folder/$(printf 'Ren\\351')"
      ln -s "$("$real" --show -D unused 2>&1 | sed -n s/^share_path=//p)" "$link"
      trap 'rm "$link"' EXIT
      "$real" -L "$link" "$@"; exit
    fi`)
    const sql = "select concat(oid, ' ', pg_encoding_to_char(encoding)) from pg_database"
    expect(await query(sql, options)).toBe('5 UTF8')
  })

  test('a failure of initdb states only its cause', async () => {
    await expect(query('', wrapPrograms('echo "The disk is full." >&2; exit 1'))).rejects.toThrow(
      /^PostgreSQL could not create its data directory: The disk is full$/,
    )
  })
})
