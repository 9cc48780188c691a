import type { Context } from 'hono'
import { HTTPException } from 'hono/http-exception'

/** Returns these fields of the JSON body, or responds with the status 400. */
export async function readStrings<Name extends string>(
  c: Context,
  names: Name[],
): Promise<Record<Name, string>> {
  const body = await c.req.json<Record<string, unknown>>().catch(() => null)
  const invalid = names.find((name) => typeof body?.[name] !== 'string' || body[name] === '')
  if (invalid) throw new HTTPException(400, { message: `${invalid} must be a non-empty string.` })
  return Object.fromEntries(names.map((name) => [name, body?.[name]])) as Record<Name, string>
}
