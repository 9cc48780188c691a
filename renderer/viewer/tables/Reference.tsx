import { runTables, sqlName } from '../../../app/trace/sql-schema.ts'
import { t } from '../../i18n/translate.ts'
import { theRun } from './query-store.ts'

/** A service's tables, as the run began. */
export interface ServiceTables {
  readonly service: string
  readonly tables: readonly { readonly name: string; readonly columns: readonly string[] }[]
}

/** What can be asked: the tables with their columns. */
export function Reference(props: { whose: string; services: readonly ServiceTables[] }) {
  const own = props.services.find(({ service }) => service === props.whose)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
    <section className="sql-reference scroll" aria-label={t('tables.columns')} tabIndex={0}>
      {props.whose === theRun ? (
        <>
          {runTables.map(({ name, says, columns }) => (
            <Table key={name} name={name} says={says}>
              {columns.map((column) => (
                <li key={column.name}>
                  <b>{column.name}</b> <i>{column.type}</i> <span>{column.says}</span>
                </li>
              ))}
            </Table>
          ))}
          {props.services.map((one) => (
            <Tables key={one.service} {...one} prefix={`${sqlName(one.service)}.`} />
          ))}
        </>
      ) : (
        own && <Tables {...own} prefix="" />
      )}
    </section>
  )
}

function Tables({ service, tables, prefix }: ServiceTables & { prefix: string }) {
  return tables.map(({ name, columns }) => (
    <Table
      key={name}
      name={`${prefix}${sqlName(name)}`}
      says={prefix === '' ? '' : t('tables.aTableOfAs', { service })}
    >
      {columns.map((column) => (
        <li key={column}>
          <b>{sqlName(column)}</b>
        </li>
      ))}
    </Table>
  ))
}

function Table(props: { name: string; says: string; children: React.ReactNode }) {
  return (
    <>
      <h4>{props.name}</h4>
      {props.says && <p>{props.says}</p>}
      <ul>{props.children}</ul>
    </>
  )
}
