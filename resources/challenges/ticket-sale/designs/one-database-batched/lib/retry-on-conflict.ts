import type { DatabaseError } from 'orrery'

const uniqueViolation = '23505'
const maxAttempts = 3

/**
 * If two statements insert the same order, the primary key rolls
 * the second one back. Its next attempt finds the first's ticket.
 */
export async function retryOnConflict<T>(run: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await run()
    } catch (error) {
      if ((error as DatabaseError).code !== uniqueViolation || attempt === maxAttempts) throw error
    }
  }
}
