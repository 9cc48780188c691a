import { internalPgNoticeCodes as codes } from './sql/bootstrap-sql.ts'
import {
  createPgError,
  type DatabaseErrorFields,
  type RowChangeNotice,
} from './wire/response-parser.ts'

/** The approximate size of a row's header and its pointer in a page. */
const rowOverheadBytes = 28

const measureRowBytes = (row: string): number => row.length + rowOverheadBytes

/**
 * Limits the size of a database's committed rows. File sizes are not used, because deleting rows
 * seldom shrinks a file, and only after autovacuum has run.
 */
export class StorageLimit {
  #usedBytes = 0
  readonly #limitKb: number

  constructor(limitKb: number) {
    this.#limitKb = limitKb
  }

  get usedKb(): number {
    return this.#usedBytes / 1024
  }

  get isFull(): boolean {
    return this.usedKb >= this.#limitKb
  }

  /** Records that copies of a row were committed, or removed if `count` is negative. */
  add(row: string, count: number): void {
    this.#usedBytes += count * measureRowBytes(row)
  }

  /** Returns the error for a statement that adds data to a full database, or null. */
  findError(notices: readonly RowChangeNotice[]): DatabaseErrorFields | null {
    if (!this.isFull) return null
    let growthBytes = 0
    let grownTable = ''
    for (const { code, row, table } of notices) {
      if (code === codes.inserted || code === codes.after) {
        growthBytes += measureRowBytes(row)
        grownTable = table
      } else if (code === codes.deleted || code === codes.before)
        growthBytes -= measureRowBytes(row)
    }
    if (growthBytes <= 0) return null
    return createPgError(
      '53100',
      `could not extend file "${grownTable}": No space left on device`,
      `The database has reached its storage limit of ${this.#limitKb} kB. Delete rows, or store the data elsewhere.`,
    )
  }
}
