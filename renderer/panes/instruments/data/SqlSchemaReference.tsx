import { quoteSqlName, runSqlTables } from '../../../../app/model/trace/sql-schema.ts'
import { t } from '../../../base/i18n/translate.ts'
import { traceTablesQueryScope } from './query-store.ts'

/** A service's tables at the start of the run. */
export interface ServiceTables {
  readonly service: string
  readonly tables: readonly { readonly name: string; readonly columns: readonly string[] }[]
}

/** Lists the tables and columns that can be queried. */
export function SqlSchemaReference(props: { scope: string; services: readonly ServiceTables[] }) {
  const selected = props.services.find(({ service }) => service === props.scope)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section className="sql-reference scroll" aria-label={t('tables.columns')} tabIndex={0}>
      {props.scope === traceTablesQueryScope ? (
        <>
          {runSqlTables.map(({ name, description, columns }) => (
            <TableEntry key={name} name={name} description={description}>
              {columns.map((column) => (
                <li key={column.name}>
                  <b>{column.name}</b> <i>{column.type}</i> <span>{column.description}</span>
                </li>
              ))}
            </TableEntry>
          ))}
          {props.services.map((entry) => (
            <ServiceTableList
              key={entry.service}
              {...entry}
              prefix={`${quoteSqlName(entry.service)}.`}
            />
          ))}
        </>
      ) : (
        selected && <ServiceTableList {...selected} prefix="" />
      )}
    </section>
  )
}

function ServiceTableList({ service, tables, prefix }: ServiceTables & { prefix: string }) {
  return tables.map(({ name, columns }) => (
    <TableEntry
      key={name}
      name={`${prefix}${quoteSqlName(name)}`}
      description={prefix === '' ? '' : t('tables.tableDescription', { service })}
    >
      {columns.map((column) => (
        <li key={column}>
          <b>{quoteSqlName(column)}</b>
        </li>
      ))}
    </TableEntry>
  ))
}

function TableEntry(props: { name: string; description: string; children: React.ReactNode }) {
  return (
    <>
      <h4>{props.name}</h4>
      {props.description && <p>{props.description}</p>}
      <ul>{props.children}</ul>
    </>
  )
}
