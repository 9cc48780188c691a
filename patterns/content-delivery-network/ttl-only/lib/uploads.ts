import { db } from 'orrery'

/** Replaces the content of a file and returns the HTTP status. */
export async function replaceFile(name: string, body: string): Promise<204 | 404 | 503> {
  const { rowCount } = await db.query('update files set body = $2 where name = $1', [name, body])
  if (rowCount === 0) return 404
  return 204
}
