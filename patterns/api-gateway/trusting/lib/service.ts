import { Hono } from 'hono'

/** Creates the HTTP app of an internal service. */
export function createService() {
  const app = new Hono<{ Variables: { userId: string } }>()
  app.use(async (c, next) => {
    const userId = c.req.header('x-user-id')
    if (!userId) return c.json({ error: 'Forbidden' }, 403)
    c.set('userId', userId)
    return next()
  })
  return app
}
