import { always, exercise } from 'orrery'
import { findDelayedTransfers } from './checks.ts'

export default [
  exercise({
    id: 'transfers-freeze',
    level: 'extension',
    title: 'Incident: transfers freeze and then recover',
    task: 'On Monday, all transfers hung for almost three seconds, and some failed. Then the bank recovered by itself. Traffic was normal, and nothing crashed or restarted. Find the cause, and keep the transfers fast.',
    checklist: [
      { text: 'Every transfer completes within 500 ms.', trials: ['main'] },
      { text: 'This also holds on Friday.' },
      {
        text: 'The requests of the staff still succeed and take effect.',
        checks: ['staff-requests-succeed'],
      },
    ],
    constraints: ['The staff can wait for a response, but not beyond the end of the run.'],
    success: 'The schema can change while reports run, and transfers wait only briefly.',
    question: 'Why did the change cause no problem on a copy of the database?',
    answer:
      'Nothing else used the copy, so the statement got its lock immediately. Such a test measures how long a migration holds a lock, but not how long it waits for one. In production, that wait lasts until every earlier transaction that has used the table ends, and later queries wait too. Set `lock_timeout` for every migration, and keep long reports off the primary.',
    scenario: 'monday',
    editable: ['bank.ts', 'lib/admin.ts'],
    trials: [{ scenario: 'friday', seeds: 1 }],
    skip: {
      scenarios: { friday: 'A trial already runs this scenario.' },
      duplicate: 'The bank calls no other service.',
      crash: 'The bank has only one instance, so any crash interrupts the transfers.',
    },
    check: always('every transfer completes within 500 ms', findDelayedTransfers, {
      id: 'transfers-are-fast',
    }),
    incident: {
      hints: [
        'Follow the first slow transfer in **Trace**, and find the statement at which it waits. Then look at the request that is ahead of it, and find out what that request waits for.',
        'Two requests of the staff are in progress. Transfers stay fast during the first one, and they stop when the second one arrives. All of them continue when the first one ends.',
        'The report holds a read lock on `accounts`, and `alter table` waits for an exclusive lock. PostgreSQL queues every later query on that table behind the waiting statement.',
      ],
      prerequisites: ['acid-transactions'],
      difficulty: 'hard',
      charts: ['latency', 'staff'],
      debrief: {
        cause:
          'The report held an `ACCESS SHARE` lock on `accounts` until its transaction ended, which does not block transfers. But adding a column needs an `ACCESS EXCLUSIVE` lock, so it waited for the report. Later lock requests that conflict with a waiting one queue behind it, so every transfer waited too. With a short `lock_timeout`, the migration leaves the queue quickly, and a pause before each retry lets the transfers proceed. A fixed delay works only if you know when the last long transaction will end.',
        outage: {
          company: 'GoCardless',
          date: '2015',
          url: 'https://gocardless.com/blog/zero-downtime-postgres-migrations-the-hard-parts/',
          happened:
            'A planned migration made the API of GoCardless unavailable for about 15 seconds. It recreated foreign keys on empty tables. At the time, adding such a key also needed an exclusive lock on the referenced table. Other queries queued behind the migration while it waited for a long read to release the table, although it had little work to do. The report dates the outage to late January, and we infer the year from a talk about it in June 2015.',
          remedy:
            'GoCardless advised setting `lock_timeout` in migrations, eliminating long transactions, and logging slow statements and lock waits. It later published ActiveRecord::SaferMigrations, a library for safer schema changes.',
          simplified:
            'The bank and its report are our invention, and `pg_sleep` stands for the report’s slow queries. Our migration adds a column, because adding a foreign key no longer waits for a plain read in current PostgreSQL. It runs through a route instead of a deployment tool. The automatic retries are our addition.',
        },
      },
      withoutTrigger: [{ file: 'lab.ts', find: 'createRun(7,', put: 'createRun(1,' }],
    },
  }),
]
