/** What a lab process is told of the machine, since it is given next to no environment. */

/** Where programs are looked for, and temporary files go. */
export interface Machine {
  /** Folder of a PostgreSQL that a setting names; empty for none. */
  readonly postgres: string
  /** Folders of programs. */
  readonly folders: readonly string[]
  readonly temporary: string
  /** The user's cache directory and home directory, if the environment names them. */
  readonly cache?: string | undefined
  readonly home?: string | undefined
}

const flag = '--machine='

/** The word that tells a lab process. */
export const machineWord = (
  env: Readonly<Record<string, string | undefined>>,
  separator: string,
  temporary: string,
): string => {
  const { ORRERY_POSTGRES = '', PATH = '', XDG_CACHE_HOME, LOCALAPPDATA, HOME: home } = env
  const cache = XDG_CACHE_HOME || LOCALAPPDATA
  const folders = PATH.split(separator).filter((folder) => folder !== '')
  const machine: Machine = { postgres: ORRERY_POSTGRES, folders, temporary, cache, home }
  return flag + JSON.stringify(machine)
}

/** What the process was told. */
export function machineIn(words: readonly string[]): Machine {
  const word = words.find((one) => one.startsWith(flag))
  if (word === undefined) return { postgres: '', folders: [], temporary: '/tmp' }
  return JSON.parse(word.slice(flag.length)) as Machine
}
