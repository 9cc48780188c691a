import { handle, knob, metric, self, work } from 'orrery'

interface Ask {
  path: string
  token: { user: string; expires: string }
}

function userOf(token: Ask['token']) {
  if (new Date(token.expires) > new Date()) return token.user
  metric.count('expired')
  throw new Error('401: this token has expired')
}

handle('get', async ({ path, token }: Ask) => {
  const user = userOf(token)
  if (self.service === 'videos') {
    await work(4)
    return `about ${path}`
  }
  await work(knob('rankMs'))
  return { for: user, next: path.length + user.length }
})
