/** Replaces the parts of Express and axios that need files, a terminal, or a real socket. */

const substitutes: ReadonlyMap<string, string> = new Map([
  ['debug', 'debug/src/browser.js'],
  ['depd', 'depd/lib/browser/index.js'],
  // The default implementation inspects every built-in object when it loads.
  ['side-channel', 'side-channel-list'],
  ['string_decoder', 'string_decoder/'],
])

/** Returns the specifier to bundle in place of an import, or null. */
export function findSubstitute(specifier: string, importer = ''): string | null {
  return importer.includes('node_modules') ? (substitutes.get(specifier) ?? null) : null
}

/** Sends requests with axios's own `fetch` adapter, and reports errors as its Node.js one does. */
const axiosAdapter = `import { getFetch } from './fetch.js'
const { warn } = require('orrery:warnings')
const ignoredOptions = ['httpAgent', 'httpsAgent', 'proxy', 'socketPath', 'maxRedirects']
function toNodeError(error, config) {
  if (error.code === 'ETIMEDOUT') {
    error.message = config.timeoutErrorMessage || 'timeout of ' + config.timeout + 'ms exceeded'
    if (!config.transitional?.clarifyTimeoutError) error.code = 'ECONNABORTED'
  } else if (error.code === 'ERR_NETWORK' && error.cause?.code) {
    const isClosed = error.cause.code === 'UND_ERR_SOCKET'
    error.code = isClosed ? 'ECONNRESET' : error.cause.code
    error.message = isClosed ? 'socket hang up' : error.cause.message
  }
  return error
}
export default function httpAdapter(config) {
  for (const name of ignoredOptions)
    if (config[name]) warn('In the simulation, axios ignores its option ' + name + '.')
  return getFetch(config)(config).catch((error) => { throw toNodeError(error, config) })
}`

const refuseFiles = (feature: string): string =>
  `module.exports = function () { require('orrery:warnings').refuse('${feature}', 'A service has no files') }`

const replacedSources: Readonly<Record<string, string>> = {
  'axios/lib/adapters/http.js': axiosAdapter,
  'axios/lib/platform/node/index.js': "export { default } from '../browser/index.js'",
  'axios/lib/platform/node/classes/FormData.js': 'export default null',
  'express/lib/view.js': refuseFiles('res.render()'),
  'send/index.js': refuseFiles('res.sendFile()'),
  'serve-static/index.js': refuseFiles('express.static()'),
}

/** `etag` can also describe a file, which a service does not have. Returns null for other files. */
export const patchEtag = (source: string, id: string): string | null =>
  /node_modules[\\/]etag[\\/]index\.js$/.test(id)
    ? source.replace("require('fs').Stats", 'null')
    : null

/** Returns the code to bundle in place of a file, or null. */
export function findReplacedSource(id: string): string | null {
  return replacedSources[id.replaceAll('\\', '/').split('/node_modules/').at(-1)!] ?? null
}
