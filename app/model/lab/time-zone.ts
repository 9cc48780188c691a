/** Returns the rest of a sentence about the variable `TZ`, or null if its value means UTC. */
export function findTimeZoneProblem(zone: string): string | null {
  if (/^:?(Etc\/)?(UTC0?|GMT0?|UCT|Universal|Zulu)$|^$/.test(zone)) return null
  const advice = `Remove the variable, and name the zone in the code, as in Temporal.Now.zonedDateTimeISO('${zone}').`
  return `cannot be '${zone}', because the local time of a simulated service is always UTC. ${advice}`
}
