/**
 * Names the writes of an outside program, so that a later run can crash at the same one. A name
 * does not depend on the values, which some drivers write into the text of a statement.
 */
import { listSqlNames } from '../../postgres/sql/tokenizer.ts'

export interface Write {
  /** Is equal for statements that differ only in their values. */
  readonly shape: string
  /** The command and the table, such as `insert into orders`. */
  readonly title: string
  readonly table: string
}

/** With its kind and its number, a name must fit the `point` of a fault. */
const maxTitleLength = 80
const valuePattern = /^([\d$.]|(null|true|false|default)$)/
const titlePattern =
  /\b(?:insert into|delete from|merge into|(?<!for |key )update) (?:only )?((?:\S+ \. )*\S+)/

export function describeWrite(sql: string): Write {
  const names = listSqlNames(sql)
  const shape = [...new Set(names.filter((name) => !valuePattern.test(name)))].join(' ')
  const [title = 'write', table = ''] = (titlePattern.exec(names.join(' ')) ?? []).map((text) =>
    text.replaceAll(' . ', '.'),
  )
  return { shape, title, table }
}

export class ProgramStepNames {
  /** The shapes that share a title, in the order in which they first occurred. */
  readonly #shapes = new Map<string, string[]>()

  nameStatement({ shape, title }: Omit<Write, 'table'>): string {
    const shortened = title.slice(0, maxTitleLength)
    const shapes = this.#shapes.get(shortened) ?? []
    this.#shapes.set(shortened, shapes)
    const number = shapes.indexOf(shape) + 1 || shapes.push(shape)
    return number === 1 ? shortened : `${shortened} #${number}`
  }

  nameTransaction(writes: readonly Write[]): string {
    const list = (field: keyof Write): string =>
      [...new Set(writes.map((write) => write[field]))].join(', ')
    return this.nameStatement({ shape: list('shape'), title: `transaction on ${list('table')}` })
  }
}
