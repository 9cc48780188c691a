/**
 * Passes information about the machine to a lab process, which starts with an almost empty
 * environment.
 */

/** The directories in which a lab process finds programs and stores files. */
export interface MachineInfo {
  /** The PostgreSQL directory from `ORRERY_POSTGRES`, or an empty string. */
  readonly postgres: string
  /** Set by `ORRERY_SYSTEM_POSTGRES=0`, which simulates a computer without PostgreSQL. */
  readonly ignoresSystemPostgres?: boolean
  /** The RabbitMQ directory from `ORRERY_RABBITMQ`, if it is set. */
  readonly rabbitmq?: string | undefined
  /** The Redis directory from `ORRERY_REDIS`, if it is set. */
  readonly redis?: string | undefined
  /** The directories in `PATH`. */
  readonly folders: readonly string[]
  readonly temporary: string
  /** The user's cache directory and home directory, if the environment names them. */
  readonly cache?: string | undefined
  readonly home?: string | undefined
}

const flag = '--machine='

/** `separator` separates the entries of `PATH`. */
export function readMachineInfo(
  env: Readonly<Record<string, string | undefined>>,
  separator: string,
  temporary: string,
): MachineInfo {
  const { ORRERY_POSTGRES = '', PATH = '', XDG_CACHE_HOME, LOCALAPPDATA, HOME: home } = env
  const cache = XDG_CACHE_HOME || LOCALAPPDATA
  const folders = PATH.split(separator).filter((folder) => folder !== '')
  const ignoresSystemPostgres = env.ORRERY_SYSTEM_POSTGRES === '0'
  const servers = { postgres: ORRERY_POSTGRES, ignoresSystemPostgres }
  const { ORRERY_RABBITMQ: rabbitmq, ORRERY_REDIS: redis } = env
  return { ...servers, rabbitmq, redis, folders, temporary, cache, home }
}

/** Returns the command-line argument that passes the information to a lab process. */
export const formatMachineInfoArg = (...args: Parameters<typeof readMachineInfo>): string =>
  flag + JSON.stringify(readMachineInfo(...args))

/** Reads the information from the arguments of a lab process. */
export function parseMachineInfoArg(args: readonly string[]): MachineInfo {
  const arg = args.find((candidate) => candidate.startsWith(flag))
  if (arg === undefined) return { postgres: '', folders: [], temporary: '/tmp' }
  return JSON.parse(arg.slice(flag.length)) as MachineInfo
}
