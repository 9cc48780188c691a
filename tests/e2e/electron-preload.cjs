/** Preloaded into the main process of the unpackaged desktop app. */
const { registerHooks } = require('node:module')
const { pathToFileURL } = require('node:url')
const { app, utilityProcess } = require('electron')
require('./outgoing.cjs')

// The app expects its folder as the first argument, so the switches of the tests are removed.
process.argv.splice(1, process.argv.indexOf(__filename))

const codeCacheFolder = process.env.ORRERY_CODE_CACHE
if (codeCacheFolder)
  app.on('session-created', (session) => session.setCodeCachePath(codeCacheFolder))

if (process.env.ORRERY_COLD) {
  const { fork } = utilityProcess
  utilityProcess.fork = (program, args = [], options) => fork(program, ['--cold', ...args], options)
}

if (process.env.ORRERY_REPLACEABLE_BACKEND) {
  const hooks = registerHooks({
    resolve(specifier, context, resolveNext) {
      const resolved = resolveNext(specifier, context)
      if (!specifier.includes('/start-backend-')) return resolved
      hooks.deregister()
      const url = pathToFileURL(require.resolve('./replaceable-backend.mjs'))
      url.searchParams.set('original', resolved.url)
      return { ...resolved, url: url.href }
    },
  })
}

// The test loads the UI after it has set up the page, which saves loading it twice.
if (process.env.ORRERY_BLANK_WINDOW) {
  app.once('browser-window-created', (_, { webContents }) => {
    const { loadURL } = webContents
    webContents.loadURL = () => {
      webContents.loadURL = loadURL
      return webContents.loadURL('about:blank')
    }
  })
}
