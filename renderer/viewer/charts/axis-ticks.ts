/** Returns at most six round tick values that cover the range from 0 to `max`. */
export function computeAxisTicks(max: number): number[] {
  if (!(max > 0)) return [0, 1]
  const roughStep = max / 4
  const magnitude = 10 ** Math.floor(Math.log10(roughStep))
  const step = [1, 2, 5, 10]
    .map((candidate) => candidate * magnitude)
    .find((candidate) => candidate >= roughStep)!
  const ticks: number[] = []
  for (let tick = 0; tick < max + step; tick += step) ticks.push(Number(tick.toPrecision(12)))
  return ticks
}
