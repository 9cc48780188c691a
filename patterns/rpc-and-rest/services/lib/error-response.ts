import { Code, ConnectError } from '@connectrpc/connect'
import { HTTPException } from 'hono/http-exception'

// This is the standard mapping, from google.rpc.Code.
const httpStatuses: Record<Code, number> = {
  [Code.InvalidArgument]: 400,
  [Code.FailedPrecondition]: 400,
  [Code.OutOfRange]: 400,
  [Code.Unauthenticated]: 401,
  [Code.PermissionDenied]: 403,
  [Code.NotFound]: 404,
  [Code.AlreadyExists]: 409,
  [Code.Aborted]: 409,
  [Code.ResourceExhausted]: 429,
  [Code.Canceled]: 499,
  [Code.Unknown]: 500,
  [Code.Internal]: 500,
  [Code.DataLoss]: 500,
  [Code.Unimplemented]: 501,
  [Code.Unavailable]: 503,
  [Code.DeadlineExceeded]: 504,
}

export function toErrorResponse(error: Error): Response {
  if (error instanceof HTTPException) return error.getResponse()
  const { code, rawMessage } = ConnectError.from(error)
  const status = httpStatuses[code]
  // Codes share statuses, so the body names the code: `not_found`.
  const name = Code[code].replace(/\B[A-Z]/g, '_$&').toLowerCase()
  if (status < 500) return Response.json({ code: name, message: rawMessage }, { status })
  // The text of a server error can contain internal addresses.
  console.error(error)
  return Response.json({ code: name, message: 'The outcome of the call is unknown.' }, { status })
}
