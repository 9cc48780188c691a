import { decodeJwt, exportJWK, generateSecret, importJWK, jwtVerify, SignJWT } from 'jose'
import { JWTExpired } from 'jose/errors'
import { settle } from './support.ts'

export async function probe() {
  const secret = new TextEncoder().encode('a secret that is only used in this probe')
  const sign = (
    alg: string,
    expires: number | string,
    key: Parameters<SignJWT['sign']>[0] = secret,
  ) =>
    new SignJWT({ sub: 'Zoë' })
      .setProtectedHeader({ alg })
      .setAudience('shop')
      .setExpirationTime(expires)
      .sign(key)
  const expired = await Promise.all(['HS256', 'HS384', 'HS512'].map((alg) => sign(alg, 1_000)))
  const valid = await sign('HS256', '1h')
  const generated = await generateSecret('HS256', { extractable: true })
  const imported = await importJWK(await exportJWK(generated), 'HS256')
  const verified = await jwtVerify(await sign('HS256', '1h', generated), imported)
  return {
    expired,
    claims: decodeJwt(expired[0]!),
    subjects: [(await jwtVerify(valid, secret)).payload.sub, verified.payload.sub],
    isExpired: await jwtVerify(expired[0]!, secret).catch((error) => error instanceof JWTExpired),
    errors: [
      await settle(jwtVerify(valid, secret.slice(1))),
      await settle(jwtVerify(valid, secret, { audience: 'bank' })),
      await settle(jwtVerify(valid, secret, { algorithms: ['HS512'] })),
      await settle(jwtVerify(valid, secret, { currentDate: new Date(Date.now() + 7_200_000) })),
      await settle(jwtVerify('not a token', secret)),
    ],
  }
}
