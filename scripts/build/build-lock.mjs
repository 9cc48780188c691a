/** Serializes builds. The lock is a directory that contains the process ID of its owner. */
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { getErrorCode } from '../error-code.mjs'

const retryMs = 50
/** If a lock has no process ID for this long, its owner crashed while creating it. */
const ownerTimeoutMs = 1_000

/** @param {number} pid */
function isAlive(pid) {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return getErrorCode(error) === 'EPERM'
  }
}

/**
 * Returns the process ID of the lock's owner, or 0 if the owner has not written it yet.
 * @param {string} folder
 */
function readOwner(folder) {
  try {
    return Number(readFileSync(path.join(folder, 'pid'), 'utf8')) || 0
  } catch {
    return 0
  }
}

/**
 * Creates the lock. Returns false if another process holds it.
 * @param {string} folder
 */
function tryLock(folder) {
  try {
    mkdirSync(folder)
  } catch (error) {
    if (getErrorCode(error) === 'EEXIST') return false
    throw error
  }
  writeFileSync(path.join(folder, 'pid'), String(process.pid))
  return true
}

/**
 * Removes the lock of a crashed build. The rename is atomic, so only one waiting process succeeds.
 * @param {string} folder
 * @param {number} owner
 */
function removeStaleLock(folder, owner) {
  const stale = `${folder}-${process.pid}-${Date.now()}`
  try {
    renameSync(folder, stale)
    // If another process has already replaced the stale lock with its own, restore that lock.
    if (readOwner(stale) !== owner) renameSync(stale, folder)
    else rmSync(stale, { recursive: true, force: true })
  } catch (error) {
    if (getErrorCode(error) !== 'ENOENT') throw error
  }
}

/**
 * Waits for the lock on an output folder and returns a function that releases it.
 * @param {string} out
 */
export async function acquireBuildLock(out) {
  const folder = path.join(out, '.lock')
  mkdirSync(out, { recursive: true })
  let waitedMs = 0
  while (!tryLock(folder)) {
    const owner = readOwner(folder)
    waitedMs = owner === 0 ? waitedMs + retryMs : 0
    if (owner === 0 ? waitedMs > ownerTimeoutMs : !isAlive(owner)) removeStaleLock(folder, owner)
    else await new Promise((resolve) => setTimeout(resolve, retryMs))
  }
  const unlock = () => {
    if (readOwner(folder) === process.pid) rmSync(folder, { recursive: true, force: true })
  }
  process.once('exit', unlock)
  return unlock
}
