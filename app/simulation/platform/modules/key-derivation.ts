/** Implements `pbkdf2` and `scrypt`. The host computes the key, which takes no virtual time. */
import type { KeyDerivation } from '../globals/host-functions.ts'
import { completeOnThreadPool, getHostFunctions } from '../globals/install-globals.ts'
import { assertCallbackArgument, assertUint32Argument } from '../globals/node-errors.ts'
import type { BuiltinModuleContext } from './module-context.ts'

interface CryptoHelpers {
  readonly copyBytes: (argument: string, value: unknown) => Uint8Array
  readonly allocate: (size: number) => Uint8Array
  /** Returns the host's name of a hash algorithm. */
  readonly findHashName: (name: unknown) => string
}

type Derive = (...args: never[]) => Uint8Array
type ScryptOptions = Readonly<Record<string, number | undefined>>

export function createKeyDerivations(
  { sim, instance }: BuiltinModuleContext,
  { copyBytes, allocate, findHashName }: CryptoHelpers,
): object {
  function derive(password: unknown, salt: unknown, size: number, how: KeyDerivation): Uint8Array {
    const inputs = [copyBytes('password', password), copyBytes('salt', salt)] as const
    assertUint32Argument('keylen', size)
    const key = allocate(size)
    const failure = getHostFunctions().deriveKey(JSON.stringify(how), ...inputs, key)
    if (failure === null) return key
    const [code, message] = failure.split('\n')
    throw Object.assign(new RangeError(message), { code })
  }
  const pbkdf2Sync = (
    password: unknown,
    salt: unknown,
    iterations: number,
    size: number,
    digest: unknown,
  ): Uint8Array => derive(password, salt, size, { iterations, digest: findHashName(digest) })
  const scryptSync = (password: unknown, salt: unknown, size: number, scrypt: ScryptOptions = {}) =>
    derive(password, salt, size, { scrypt })

  const withCallback =
    (task: Derive) =>
    (...args: unknown[]): void => {
      const callback = args.pop() as (error: null, key: Uint8Array) => unknown
      assertCallbackArgument(callback)
      const key = task(...(args as never[]))
      void Promise.resolve(completeOnThreadPool(key))
        .then(() => void callback(null, key))
        .catch((error) => sim.uncaught(error, instance, true))
    }
  return {
    pbkdf2: withCallback(pbkdf2Sync),
    pbkdf2Sync,
    scrypt: withCallback(scryptSync),
    scryptSync,
  }
}
