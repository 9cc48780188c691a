import { getConditionLevel, type HealthCondition, sortByProminence } from './health/conditions.ts'
import { formatCondition, formatConditionBriefly } from './health/format-condition.ts'

const charWidthPx = 6.3
/** The width of a badge's padding and gap. */
const badgePaddingPx = 14

/** Estimates the width of a condition's badge. */
export const measureBadge = (condition: HealthCondition): number =>
  formatCondition(condition).length * charWidthPx + badgePaddingPx

/**
 * Shows a card's conditions within `widthPx`. The first one is always visible, and those that do
 * not fit remain available in the tooltip and to screen readers.
 */
export function HealthBadges(props: { conditions: readonly HealthCondition[]; widthPx: number }) {
  if (props.conditions.length === 0) return null
  const conditions = sortByProminence(props.conditions)
  const labels = conditions.map(formatCondition)
  let usedPx = 0
  return (
    <span className="map-badges" title={labels.join(', ')}>
      {conditions.map((condition, i) => {
        usedPx += measureBadge(condition)
        return (
          <span
            key={condition.kind}
            className={i === 0 || usedPx <= props.widthPx ? 'map-badge num cut' : 'hidden-text'}
            data-level={getConditionLevel(condition)}
          >
            {i === 0 && usedPx > props.widthPx ? formatConditionBriefly(condition) : labels[i]}
          </span>
        )
      })}
    </span>
  )
}
