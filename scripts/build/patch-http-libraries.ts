/** Replaces the parts of Express and axios that need files, a terminal, or a real socket. */

import { applyPackageEdits, type PackageEdit } from './package-edits.ts'
import { replacedConnectSources } from './patch-connect.ts'
import { replacedOpenTelemetrySources } from './patch-opentelemetry.ts'
import { replacedPgBossSources, replacedPinoSources } from './patch-service-libraries.ts'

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

const adapter = 'lib/adapters/http.js'

/** axios keeps its Node.js adapter, without proxies and HTTP/2. */
const axiosEdits: readonly PackageEdit[] = [
  [
    adapter,
    "import HttpsProxyAgent from 'https-proxy-agent';",
    "import { refuse } from 'orrery:warnings';",
  ],
  [adapter, "import http2 from 'http2';", ''],
  [
    adapter,
    "const configProxy = own('proxy');",
    `const configProxy = false;
    const hasProxyVariable = ['http', 'https', 'all'].some((scheme) =>
      process.env[scheme + '_proxy'] || process.env[scheme.toUpperCase() + '_PROXY']);
    if (own('proxy') ?? hasProxyVariable)
      refuse('A proxy for axios', 'Set proxy: false, and call the service directly.');`,
  ],
  [
    adapter,
    'const isHttp2 = httpVersion === 2;',
    "const isHttp2 = false; if (httpVersion === 2) refuse('HTTP/2', 'Remove the option httpVersion.');",
  ],
  // As with `fetch`, a URL can contain the name of an instance, such as `http://stock#2/items`.
  [
    adapter,
    'new URL(fullPath, urlBase)',
    String.raw`new URL(String(fullPath).replace(/^(https?:\/\/[\w.-]+)#(?=\d+([:/?]|$))/, (_, host) => host + '-'), urlBase)`,
  ],
  [
    adapter,
    'function handleResponse(res) {',
    "function handleResponse(res) { res._isReadWhole = responseType !== 'stream' && !onDownloadProgress;",
  ],
  [adapter, '!process.allowedNodeEnvironmentFlags ||', 'true ||'],
  [adapter, "utils.kindOf(process) === 'process'", 'true'],
  // The bundle contains the ES module, whereas the CommonJS build exports the client itself.
  ['index.js', 'axios as default,', "axios as default, axios as 'module.exports',"],
]

export const patchAxios = (source: string, id: string): string | null =>
  applyPackageEdits('axios', axiosEdits, source, id)

const refuseFiles = (feature: string): string =>
  `module.exports = function () { require('orrery:warnings').refuse('${feature}', 'A service has no files') }`

const replacedSources: Readonly<Record<string, string>> = {
  ...replacedOpenTelemetrySources,
  ...replacedPinoSources,
  ...replacedPgBossSources,
  ...replacedConnectSources,
  'axios/lib/helpers/Http2Sessions.js': 'export default class {}',
  'follow-redirects/debug.js': 'module.exports = () => {}',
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
