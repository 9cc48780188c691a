import path from 'node:path'
import { expect, test } from 'vitest'
import { defaultDataFolder } from '../../workers/data-folder.ts'
import { resolveInstallPaths } from './paths.ts'

test('finds build output next to the entry point in a clone and outside the archive in a packaged app', () => {
  expect(resolveInstallPaths(path.join('/clone', 'out', 'main'))).toEqual({
    renderer: path.normalize('/clone/out/renderer'),
    labProcess: path.normalize('/clone/out/workers/lab.process.js'),
    patterns: path.normalize('/clone/patterns'),
    descriptions: path.normalize('/clone/out/main/descriptions.json'),
    commit: path.normalize('/clone/out/main/commit.txt'),
    recordedRuns: path.normalize('/clone/out/main/runs'),
    recordedVerdicts: path.normalize('/clone/out/main/verdicts'),
    engine: path.normalize('/clone/out/main/engine.txt'),
    contentIndex: path.normalize('/clone/out/main/content-index.bin'),
    searchIndex: path.normalize('/clone/out/main/search-index.bin'),
  })
  const archive = path.join('/app', 'resources', 'app.asar')
  const paths = resolveInstallPaths(path.join(archive, 'out', 'main'), '/app/resources')
  expect(paths.renderer).toBe(path.normalize('/app/resources/app.asar/out/renderer'))
  expect(paths.labProcess).toBe(
    path.normalize('/app/resources/app.asar.unpacked/out/workers/lab.process.js'),
  )
})

test("uses the platform's application data folder", () => {
  const { XDG_DATA_HOME } = process.env
  process.env.XDG_DATA_HOME = '/somewhere'
  const folder = defaultDataFolder()
  process.env.XDG_DATA_HOME = 'relative'
  const ignored = defaultDataFolder()
  if (XDG_DATA_HOME === undefined) delete process.env.XDG_DATA_HOME
  else process.env.XDG_DATA_HOME = XDG_DATA_HOME
  expect(path.basename(folder).toLowerCase()).toBe('orrery')
  expect(path.isAbsolute(ignored)).toBe(true)
  if (process.platform === 'linux') expect(folder).toBe('/somewhere/orrery')
})
