import { handle, knob, type Request, self, work } from 'orrery'

interface Ask {
  path: string
  token: { user: string }
}

function throughTheGateway({ from }: Request) {
  if (!from.startsWith('gateway')) throw new Error('403: only the gateway may call')
}

/** What is known of a video is the same for everybody; what somebody may like is not. */
handle('get', async ({ path, token }: Ask, request) => {
  throughTheGateway(request)
  if (self.service === 'videos') {
    await work(4)
    return `about ${path}`
  }
  await work(knob('rankMs'))
  return { for: token.user, next: path.length + token.user.length }
})
