import { always, evidence, type RequestRules, type Run, type Witness } from 'orrery'

export const requestRules: RequestRules = {
  open: {
    isValid: ({ body }) =>
      /^\/[\w-]+$/.test(body.path) &&
      Number.isInteger(body.client.network) &&
      body.client.holdMs >= 0,
    identify: ({ body }) => body.path,
  },
  move: {
    isValid: ({ body }) =>
      body.addresses.length > 0 && body.addresses.every((name: string) => /^server#\d$/.test(name)),
  },
}

export function findFailedPages(run: Run): Witness | undefined {
  const pages = run.requests('open')
  const failed = pages.filter((page) => page.failed)
  if (failed.length === 0) return undefined
  return {
    because: `${failed.length} of ${pages.length} pages did not load; expected 0`,
    ...evidence.count('Failed pages', failed, { atMost: 0 }),
  }
}

export default [
  always(
    'visitors receive the page that they requested',
    (run) =>
      run
        .requests('open')
        .filter(({ failed, payload, result }) => {
          return !failed && !result?.html?.includes(payload.path.slice(1))
        })
        .map(({ event, payload }) => ({
          event,
          subject: payload.path,
          because: `A visitor received another response; expected the page ${payload.path}`,
        })),
    { id: 'requested-page', role: 'invariant' },
  ),
]
