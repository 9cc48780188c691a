/** The settings that `pg` sends when it connects. They become the defaults of the session. */
import type { LoginSettings } from '../../../postgres/wire/cluster-interface.ts'
import type { DatabaseErrorFields } from '../../../postgres/wire/response-parser.ts'

const addressPattern =
  /^\w+:\/\/(?:(?<user>[^:/?]+)?(?::(?<password>[^/?]*))?@)?(?<host>\[.*?\]|[^:/?#]+)?(?::(?<port>\d+))?(?:\/(?<database>[^?#]+))?/
const timeoutNames = ['statement_timeout', 'lock_timeout', 'idle_in_transaction_session_timeout']
const environmentNames: Readonly<Record<string, string>> = {
  host: 'PGHOST',
  options: 'PGOPTIONS',
  application_name: 'PGAPPNAME',
}

/** Returns the value of a connection parameter, which is falsy if the parameter is not set. */
export type ParameterReader = (name: string) => unknown
type Parameters = Readonly<Record<string, unknown>>

/**
 * As in `pg`, the order is the connection string, the options, the environment, and the defaults.
 */
export function createParameterReader(
  config: Parameters,
  environment: Parameters,
  defaults: Parameters,
): ParameterReader {
  const url = String(config.connectionString ?? '')
  const address = addressPattern.exec(url)?.groups ?? {}
  const [, query = ''] = /\?([^#]*)/.exec(url) ?? []
  const fromUrl = new Map(
    query.split('&').map((pair) => {
      const [name = '', ...value] = pair.split('=').map(decodeQueryText)
      return [name, value.join('=')]
    }),
  )
  return (name) =>
    (fromUrl.get(name) ?? address[name] ?? config[name]) ||
    (name in environmentNames && environment[environmentNames[name]!]) ||
    defaults[name]
}

function decodeQueryText(text: string): string {
  const spaced = text.replaceAll('+', ' ')
  try {
    return decodeURIComponent(spaced)
  } catch {
    return spaced
  }
}

export class StartupSettings {
  /** The reason why PostgreSQL would refuse the connection, or null. */
  readonly error: DatabaseErrorFields | null
  readonly read: ParameterReader
  /** Maps the name of each setting to its value. */
  readonly #values = new Map<string, string>()

  constructor(read: ParameterReader) {
    this.read = read
    this.error = this.#addOptions(String(read('options') || ''))
    const applicationName = read('application_name') || read('fallback_application_name')
    if (applicationName) this.#values.set('application_name', String(applicationName))
    for (const name of timeoutNames) {
      if (read(name)) this.#values.set(name, String(Number.parseInt(String(read(name)), 10)))
    }
  }

  /** PostgreSQL can reject any of them. */
  get loginSettings(): LoginSettings {
    return [...this.#values]
  }

  /** Reads command-line arguments of the server, such as `-c name=value` and `--name=value`. */
  #addOptions(options: string): DatabaseErrorFields | null {
    const refuse = (code: string, message: string) => ({ severity: 'FATAL', code, message })
    const words = (options.match(/(?:\\.|\S)+/gs) ?? []).map((word) =>
      word.replace(/\\(.)/gs, '$1'),
    )
    for (let word = words.shift(); word !== undefined; word = words.shift()) {
      if (/^-[^c-]/.test(word)) {
        return refuse(
          '0A000',
          `The option ${word} is not available in the simulation. Use -c name=value`,
        )
      }
      const setting = word === '-c' ? words.shift() : word.slice(2)
      if (!word.startsWith('-') || !setting) {
        return refuse('42601', `invalid command-line argument for server process: ${word}`)
      }
      const [name = '', ...value] = setting.split('=')
      if (value.length === 0) {
        return refuse('42601', `${word.startsWith('--') ? '--' : '-c '}${name} requires a value`)
      }
      this.#values.set(name.toLowerCase().replaceAll('-', '_'), value.join('='))
    }
    return null
  }
}
