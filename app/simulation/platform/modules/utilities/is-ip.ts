function isIPv4(text: string): boolean {
  const octets = text.split('.')
  return octets.length === 4 && octets.every((it) => /^(0|[1-9]\d*)$/.test(it) && Number(it) < 256)
}

function isIPv6(text: string): boolean {
  const halves = text
    .replace(/%[\da-z.:-]+$/i, '')
    .replace(/(?<=:)[\d.]+$/, (end) => (isIPv4(end) ? '0:0' : end))
    .split('::')
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')))
  if (halves.length > 2 || !groups.every((group) => /^[\da-f]{1,4}$/i.test(group))) return false
  return halves.length === 2 ? groups.length < 8 : groups.length === 8
}

/** Implements `net.isIP`, which returns the version of an IP address, or 0. */
export function isIP(host: unknown): number {
  if (isIPv4(String(host))) return 4
  return isIPv6(String(host)) ? 6 : 0
}
