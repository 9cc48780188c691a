import { type CallView, eventually, type RequestRules, type Run, type Witness } from 'orrery'

export const requestRules: RequestRules = {
  'POST /transfers': {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      [body.from, body.to].every((name) => ['ann', 'bob', 'eve'].includes(name)) &&
      Number.isInteger(body.amount) &&
      body.amount >= 1 &&
      body.amount <= 1_000_000,
    identify: ({ body }) => body.id,
  },
  'POST /reports': {
    isValid: ({ body }) => Number.isInteger(body.months) && body.months >= 1 && body.months <= 12,
  },
  'POST /admin/changes': { isValid: ({ body }) => optionalColumns.includes(body.name) },
}

const maxTransferMs = 500
const optionalColumns = ['nickname', 'branch']

function describeProblem({ http, waitedMs }: CallView): string | undefined {
  if (waitedMs > maxTransferMs)
    return `took ${Math.round(waitedMs)} ms; expected at most ${maxTransferMs} ms`
  if (Math.floor((http?.status ?? 0) / 100) !== 2)
    return `got ${http?.status ?? 'no response'}; expected a 2xx status`
  return undefined
}

export function findDelayedTransfers(run: Run): Witness[] {
  const stored = run.table('bank', 'transfers').map(({ id }) => id)
  return run.requests('POST /transfers').flatMap((transfer) => {
    const { id } = transfer.http!.request.json
    const problem = describeProblem(transfer) ?? (stored.includes(id) ? undefined : 'is not stored')
    if (problem === undefined) return []
    return { event: transfer.event, subject: id, because: `The transfer ${id} ${problem}` }
  })
}

function findFailedStaffRequests(run: Run): Witness[] {
  return run
    .requests()
    .filter(({ from, failed }) => from === 'staff' && failed)
    .map(({ event, method, http }) => ({
      event,
      because: `${method} got ${http?.status ?? 'no response'}; expected a success`,
    }))
}

function findWrongColumns(run: Run): Witness[] {
  const requested = run.requests('POST /admin/changes').map(({ http }) => http!.request.json.name)
  const [account = {}] = run.table('bank', 'accounts')
  return optionalColumns.flatMap((name) => {
    if (requested.includes(name) === name in account) return []
    const problem = name in account ? 'applied, but not requested' : 'requested, but not applied'
    return { because: `The change \`${name}\` was ${problem}` }
  })
}

export default [
  eventually(
    'the requests of the staff succeed',
    (run) => [...findFailedStaffRequests(run), ...findWrongColumns(run)],
    { id: 'staff-requests-succeed' },
  ),
]
