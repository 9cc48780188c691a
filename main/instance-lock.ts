/**
 * Allows one instance per data folder. The operating system releases the lock however the process
 * ends, so there is no stale lock file or reused process ID to handle.
 *
 * The lock is an abstract socket on Linux and a named pipe on Windows. On other systems, a socket
 * file outlives its process, so the lock is an exclusively opened file. A second instance connects
 * to the socket and sends the files to open, and the first instance shows its window. The first
 * instance's URL is stored in a file that only its owner can read.
 */
import { createHash } from 'node:crypto'
import {
  closeSync,
  mkdirSync,
  openSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { createServer, connect as dial, type Server, type Socket } from 'node:net'
import os from 'node:os'
import path from 'node:path'

/** The time to wait for the first instance to respond. */
const responseTimeoutMs = 10_000
/**
 * `O_EXLOCK` on macOS and BSD locks a file while opening it. Node.js has no constant for it but
 * passes it through.
 */
const exclusiveLock = 0x20
const nonBlocking = 0x4

export interface AcquiredInstanceLock {
  readonly held: true
  /**
   * Publishes the URL (null for a desktop window) and starts accepting later instances. Each one
   * triggers `show`, and then `open` with its files.
   */
  ready(url: string | null, show: () => void, open?: (files: readonly string[]) => void): void
  release(): void
}
/**
 * Another instance holds the lock and was asked to show itself. `url` is null for a desktop window.
 */
export interface ContendedInstanceLock {
  readonly held: false
  readonly url: string | null
}

/**
 * Acquires the lock and creates the data folder if possible. If another instance holds the lock, it
 * receives `files`, which must be absolute paths.
 */
export async function acquireInstanceLock(
  dataFolder: string,
  files: readonly string[] = [],
): Promise<AcquiredInstanceLock | ContendedInstanceLock> {
  const realPath = ensureFolder(dataFolder)
  const instanceFile = path.join(realPath, 'instance.json')
  const endpoint = getLockEndpoint(realPath)
  const closeFile = endpoint.lockFile === null ? () => {} : lockFile(endpoint.lockFile)
  const server = closeFile && (await listen(endpoint))
  if (server === null) {
    closeFile?.()
    await notifyFirstInstance(endpoint.address, files)
    return { held: false, url: readUrl(instanceFile) }
  }
  let resolveReady: (owner: InstanceCallbacks) => void
  const ready = new Promise<InstanceCallbacks>((resolve) => {
    resolveReady = resolve
  })
  server.on('connection', (socket) => {
    socket.on('error', () => {})
    void ready.then(({ show, open }) => {
      show()
      handleSecondInstance(socket, open)
    })
  })
  return {
    held: true,
    ready: (url, show, open = () => {}) => {
      // If this write fails, a second instance still shows this one but cannot print its URL.
      attempt(() => writeFileSync(instanceFile, `${JSON.stringify({ url })}\n`, { mode: 0o600 }))
      resolveReady({ show, open })
    },
    release: () => {
      attempt(() => rmSync(instanceFile, { force: true }))
      server.close()
      closeFile?.()
    },
  }
}

/**
 * Returns the folder's canonical path. File system errors are reported later by the storage layer.
 */
function ensureFolder(folder: string): string {
  attempt(() => mkdirSync(folder, { recursive: true, mode: 0o700 }))
  return attempt(() => realpathSync(folder)) ?? folder
}

/** Returns undefined if the operation throws. */
function attempt<T>(operation: () => T): T | undefined {
  try {
    return operation()
  } catch {
    return undefined
  }
}

/** The callbacks that a second instance triggers. */
interface InstanceCallbacks {
  readonly show: () => void
  readonly open: (files: readonly string[]) => void
}

/** Responds to a second instance and receives the files that it sends, if any. */
function handleSecondInstance(socket: Socket, open: InstanceCallbacks['open']): void {
  let received = ''
  socket.setTimeout(responseTimeoutMs, () => socket.destroy())
  socket.setEncoding('utf8').on('data', (text: string) => {
    received += text
  })
  socket.once('end', () => {
    const files = received === '' ? [] : attempt(() => JSON.parse(received) as string[])
    if (files && files.length > 0) open(files)
  })
  socket.write('here\n')
}

interface LockEndpoint {
  readonly address: string
  /** Set on platforms where the socket name alone is not a lock. */
  readonly lockFile: string | null
}

function getLockEndpoint(folder: string): LockEndpoint {
  // Users can share the socket namespace, so the name includes the user.
  const identity = `${process.getuid?.() ?? os.userInfo().username}\0${folder}`
  const name = `orrery-${createHash('sha256').update(identity).digest('hex').slice(0, 32)}`
  if (process.platform === 'win32') return { address: `\\\\.\\pipe\\${name}`, lockFile: null }
  if (process.platform === 'linux') return { address: `\0${name}`, lockFile: null }
  return { address: path.join(os.tmpdir(), name), lockFile: path.join(folder, 'lock') }
}

/**
 * Locks a file by opening it and returns a function that unlocks it, or null if it is already
 * locked. If the file cannot be created, the folder is not writable and needs no lock.
 */
function lockFile(file: string): (() => void) | null {
  try {
    // `O_RDWR` is 0x2 and `O_CREAT` is 0x200 on these systems.
    const descriptor = openSync(file, 0x2 | 0x200 | exclusiveLock | nonBlocking, 0o600)
    return () => closeSync(descriptor)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EAGAIN' ? null : () => {}
  }
}

/** Resolves to null if the address is in use. */
function listen(endpoint: LockEndpoint): Promise<Server | null> {
  // The holder of the lock file can safely remove a stale socket.
  if (endpoint.lockFile !== null) rmSync(endpoint.address, { force: true })
  return new Promise((resolve, reject) => {
    const server = createServer()
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE') resolve(null)
      else reject(error)
    })
    server.listen(endpoint.address, () => resolve(server.unref()))
  })
}

/** Resolves when the first instance has responded and received the files, and rejects otherwise. */
function notifyFirstInstance(address: string, files: readonly string[]): Promise<void> {
  return new Promise((resolve, reject) => {
    const socket = dial(address)
    socket.setTimeout(responseTimeoutMs, () =>
      socket.destroy(
        new Error(
          'Another instance of Orrery is using this data folder and is not responding. Close it and try again.',
        ),
      ),
    )
    socket.once('data', () => {
      socket.end(files.length === 0 ? '' : JSON.stringify(files), resolve)
    })
    socket.once('error', reject)
    socket.once('end', () =>
      reject(new Error('Another instance of Orrery was shutting down. Try again.')),
    )
  })
}

function readUrl(file: string): string | null {
  try {
    const { url } = JSON.parse(readFileSync(file, 'utf8')) as { url: unknown }
    return typeof url === 'string' ? url : null
  } catch {
    return null
  }
}
