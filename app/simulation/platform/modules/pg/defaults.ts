import type { TypeParser, TypeParsers } from './results.ts'

export interface SettableTypeParsers extends TypeParsers {
  setTypeParser(oid: number, parser: TypeParser): void
}

const oids = { int4: 23, int8: 20, int4Array: 1007, int8Array: 1016 }

/** Creates `pg.defaults`, which applies to the clients that are created after a change. */
export function createDefaults(types: SettableTypeParsers): Record<string, unknown> {
  const parseInt8 = types.getTypeParser(oids.int8)
  const parseInt8Array = types.getTypeParser(oids.int8Array)
  return {
    host: 'localhost',
    port: 5432,
    password: null,
    rows: 0,
    binary: false,
    max: 10,
    idleTimeoutMillis: 30_000,
    client_encoding: '',
    ssl: false,
    parseInputDatesAsUTC: false,
    statement_timeout: false,
    lock_timeout: false,
    idle_in_transaction_session_timeout: false,
    query_timeout: false,
    connect_timeout: 0,
    keepalives: 1,
    keepalives_idle: 0,
    set parseInt8(asNumber: boolean) {
      types.setTypeParser(oids.int8, asNumber ? types.getTypeParser(oids.int4) : parseInt8)
      types.setTypeParser(
        oids.int8Array,
        asNumber ? types.getTypeParser(oids.int4Array) : parseInt8Array,
      )
    },
  }
}
