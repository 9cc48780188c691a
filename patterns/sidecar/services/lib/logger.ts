import { db, log, metric, state } from 'orrery'

// This table represents an append-only file on the pod's shared volume, and `position`
// represents the file offset. Other containers can read it but cannot change it.
await db.migrate(`
  create table log_lines (
    position bigint generated always as identity primary key,
    written_ms bigint not null,
    message text not null
  );
  grant usage on schema checkout to public;
  grant select on log_lines to public`)

let lastWrite = Promise.resolve()

/**
 * Appends a line to the log. As in a file, each write waits for the previous one. If inserts ran in
 * parallel, a lower position could commit after the shipper has read a higher one.
 */
export function writeLog(message: string): Promise<void> {
  lastWrite = lastWrite.then(() => appendLine(message))
  return lastWrite
}

/** If the volume fails, the line is dropped and the caller continues. */
async function appendLine(message: string): Promise<void> {
  try {
    const { rows } = await db.query<{ position: number }>(
      'insert into log_lines (written_ms, message) values ($1, $2) returning position',
      [Date.now(), message],
    )
    state.lastWritten = rows[0]!.position
    metric.gauge('written', rows[0]!.position)
  } catch (error) {
    metric.count('dropped')
    log('A log line could not be written:', String(error))
  }
}
