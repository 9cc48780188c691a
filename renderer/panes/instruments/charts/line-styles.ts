/** Gives each line of a chart its own color and dash pattern. */
import { getServiceColorByName } from '../../../base/theme/colors.ts'

export interface ChartLineStyle {
  readonly color: string
  /** An SVG dash array, or '' for a solid line. It identifies the line without its color. */
  readonly dash: string
}

const dashes = ['', '7 3', '2 2', '9 3 2 3', '14 4', '4 4', '9 3 2 3 2 3', '2 5']

/** Blue and violet come last, because they also mark the playhead and the overlaid run. */
const palette = [7, 2, 3, 4, 6, 8, 1, 5]

/** The number of lines that can have different styles. */
export const maxChartLines = dashes.length

/**
 * Uses the colors of the instances and services if they tell the lines apart. Otherwise, all lines
 * use the series palette, so that no line has the color of a service that it does not belong to.
 */
export function assignLineStyles(
  lines: readonly { readonly service: string; readonly metric?: string }[],
  services: readonly string[],
  instanceColors: ReadonlyMap<string, string> = new Map(),
): ChartLineStyle[] {
  const ownerColors = lines.map(({ service, metric = '' }) => {
    const instance = metric.split('.').find((part) => instanceColors.has(part)) ?? ''
    return instanceColors.get(instance) ?? getServiceColorByName(services, service)
  })
  const usesOwnerColors =
    lines.every(({ service }) => service !== '') && new Set(ownerColors).size === lines.length
  return ownerColors.map((color, i) => ({
    color: usesOwnerColors ? color : `var(--series${palette[i]})`,
    dash: dashes[i]!,
  }))
}
