/** Round numbers from 0 that span what is drawn: at most six. */
export function ticksTo(most: number): number[] {
  if (!(most > 0)) return [0, 1]
  const rough = most / 4
  const magnitude = 10 ** Math.floor(Math.log10(rough))
  const step = [1, 2, 5, 10].map((one) => one * magnitude).find((one) => one >= rough)!
  const ticks: number[] = []
  for (let at = 0; at < most + step; at += step) ticks.push(Number(at.toPrecision(12)))
  return ticks
}
