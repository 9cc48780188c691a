/** Electron's program: where it lies, and how it comes here. */
import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'

/** A first start waits this long for it, ms; afterwards it goes on arriving behind the browser. */
const fetchMs = 20_000

const programs = { darwin: 'Electron.app/Contents/MacOS/Electron', win32: 'electron.exe' }
const programName = programs[process.platform] ?? 'electron'

/** The folder of the `electron` package, or null where Orrery was installed without it. */
function packageFolder() {
  try {
    return path.dirname(createRequire(import.meta.url).resolve('electron/package.json'))
  } catch {
    return null
  }
}

/** Electron's program, or null. Requiring the package would fetch it as a side effect. */
function program(folder) {
  const own = process.env.ELECTRON_OVERRIDE_DIST_PATH
  // Its installer writes `path.txt` when everything is unpacked.
  if (!own && !existsSync(path.join(folder, 'path.txt'))) return null
  const file = path.join(own || path.join(folder, 'dist'), programName)
  return existsSync(file) ? file : null
}

function isAlive(pid) {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return error.code === 'EPERM'
  }
}

/** The process that fetches it, or whether one has tried before; `notes` is a folder for that. */
function lastFetch(notes) {
  try {
    return {
      tried: true,
      isRunning: isAlive(Number(readFileSync(path.join(notes, 'fetch'), 'utf8'))),
    }
  } catch {
    return { tried: false, isRunning: false }
  }
}

/**
 * Fetches it in a process that outlives us: on a slow line it is there for a later start. Resolves
 * when it has ended, or `ms` are over.
 */
function fetchProgram(folder, notes, ms) {
  const child = spawn(process.execPath, [path.join(folder, 'install.js')], {
    stdio: 'ignore',
    detached: true,
  })
  mkdirSync(notes, { recursive: true })
  writeFileSync(path.join(notes, 'fetch'), String(child.pid))
  return new Promise((resolve) => {
    const enough = () => {
      clearTimeout(timer)
      child.unref()
      resolve()
    }
    const timer = setTimeout(enough, ms)
    child.once('error', enough)
    child.once('exit', enough)
  })
}

/**
 * Finds Electron, or begins to fetch it. Answers its program, or in `why` the reason for a browser.
 * `notes` is the folder in which a start tells the next that it has tried.
 */
export async function findElectron(notes) {
  const folder = packageFolder()
  if (folder === null) return { why: 'Electron is not installed beside it' }
  const found = program(folder)
  if (found !== null) {
    rmSync(path.join(notes, 'fetch'), { force: true })
    return { program: found }
  }
  const { tried, isRunning } = lastFetch(notes)
  if (isRunning) return { why: 'Electron is still being fetched' }
  if (!tried) process.stderr.write('Fetching Electron, once …\n')
  await fetchProgram(folder, notes, tried ? 0 : fetchMs)
  if (tried) return { why: 'Electron could not be fetched the last time, and is tried again' }
  const arrived = program(folder)
  if (arrived !== null) return { program: arrived }
  const why = lastFetch(notes).isRunning ? 'is still being fetched' : 'could not be fetched'
  return { why: `Electron ${why}` }
}
