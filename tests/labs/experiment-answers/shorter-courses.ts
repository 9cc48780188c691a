/** Lists answers to the experiments of Database patterns and Event-driven microservices. */
import { correct, type ExperimentAnswers, wrong } from './answer.ts'
import { commandQuery, optionalReviews, orderEvent } from './shared-tasks.ts'

export const shorterCourseAnswers: ExperimentAnswers = {
  'cqrs/how-cqrs-works': commandQuery,
  'cqrs/example-stock-and-catalog': [
    wrong('finds nothing', 'rows[0] ? c.json(rows[0].document)', '!rows[0] ? c.json(null)'),
    wrong('returns the row', 'c.json(rows[0].document)', 'c.json(rows[0])'),
  ],
  'cqrs/disadvantages': [
    wrong('skips newer events', 'previous.version >= version', 'previous.version <= version'),
    wrong('skips only duplicates', 'previous.version >= version', 'previous.version === version'),
    correct(
      'applies a duplicate again, which changes nothing',
      'previous.version >= version',
      'previous.version > version',
    ),
    wrong('skips every change', 'previous && previous.version >= version', 'previous'),
  ],
  'database-per-service/a-database-for-each-service': orderEvent,
  'database-per-service/cross-service-queries': [
    wrong('waits for nothing', /await (fetchJson\(`\$\{CUSTOMERS_URL)/, 'void $1'),
  ],
  'database-per-service/api-composition': optionalReviews,
  'database-per-service/consistency-and-transactions': [
    wrong('keeps the funds', /await client\.query\(refund.*/, ''),
    wrong('announces a payment', "publish('billing.released'", "publish('billing.captured'"),
    wrong('has no body', "'billing.released', purchase", "'billing.released', {}"),
  ],
}
