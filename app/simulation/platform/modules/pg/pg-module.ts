/**
 * Implements the `pg` package on the service's simulated database. The pool and the type parsers
 * are the real `pg-pool` and `pg-types`.
 */
import type { BuiltinModuleContext, ModuleExports } from '../module-context.ts'
import { createClientClass, type EventEmitterClass } from './client.ts'
import type { ClientEnvironment } from './client-connection.ts'
import { createDefaults, type SettableTypeParsers } from './defaults.ts'
import { createDatabaseErrorClass } from './errors.ts'
import { escapeIdentifier, escapeLiteral } from './escape.ts'
import { type BasePoolClass, createPoolClass } from './pool.ts'
import type { TypeParser, TypeParsers } from './results.ts'
import { createParameterReader } from './startup-settings.ts'

export function createPgModule(context: BuiltinModuleContext): object {
  const { sim, instance, getBinding, loadModule } = context
  const types = loadModule('pg-types') as unknown as TypeParsers

  class TypeOverrides {
    readonly #defaults: TypeParsers
    readonly #parsers = new Map<string, TypeParser>()

    constructor(defaults?: TypeParsers) {
      this.#defaults = defaults ?? types
    }
    setTypeParser(oid: number, format: string | TypeParser, parser?: TypeParser): void {
      if (typeof format === 'function') this.#parsers.set(`text ${oid}`, format)
      else this.#parsers.set(`${format} ${oid}`, parser!)
    }
    getTypeParser(oid: number, format = 'text'): TypeParser {
      const override = this.#parsers.size > 0 ? this.#parsers.get(`${format} ${oid}`) : undefined
      return override ?? this.#defaults.getTypeParser(oid, format)
    }
  }

  const defaults = createDefaults(types as SettableTypeParsers)
  const environment: ClientEnvironment = {
    sim,
    instance,
    readParameters: (config) =>
      // The pool makes the password non-enumerable.
      createParameterReader(
        { ...config, password: config.password },
        loadModule('process').env as ModuleExports,
        defaults,
      ),
    DatabaseError: createDatabaseErrorClass(),
    nextTick: loadModule('process').nextTick as ClientEnvironment['nextTick'],
    startTimer(task, ms) {
      const timer = (getBinding('setTimeout') as (task: () => void, ms: number) => unknown)(
        task,
        ms,
      )
      return () => (getBinding('clearTimeout') as (timer: unknown) => void)(timer)
    },
  }
  const EventEmitter = loadModule('events').EventEmitter as EventEmitterClass
  const Client = createClientClass(environment, EventEmitter, TypeOverrides)
  const BasePool = loadModule('pg-pool').default as BasePoolClass
  return {
    Client,
    Pool: createPoolClass(sim, BasePool, Client),
    DatabaseError: environment.DatabaseError,
    TypeOverrides,
    defaults,
    types,
    // The wrappers keep properties that a service adds to these functions out of other instances.
    escapeIdentifier: (name: string) => escapeIdentifier(name),
    escapeLiteral: (text: unknown) => escapeLiteral(text),
  }
}
