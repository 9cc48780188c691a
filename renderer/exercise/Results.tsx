import { useEffect, useState } from 'react'
import type { ExerciseResult } from '../../app/contract/exercises.ts'
import { findBestMeasurement, isExerciseTargetReached } from '../../app/exercise/metric-targets.ts'
import type { ExerciseTargetMeasurement } from '../../app/protocol/exercise-types.ts'
import { Button } from '../controls/Button.tsx'
import { CodeText } from '../controls/CodeText.tsx'
import { t } from '../i18n/translate.ts'
import { getRevisionParam } from '../store/lab-revision.ts'
import { getRpcClient, showError } from '../store/rpc-client-and-notices.ts'
import type { GradingOutcome } from './grading-store.ts'

/** The number of seeds that a solution must pass for each star. */
const stars = [1, 50, 500] as const
/** The maximum number of earlier results to show. */
const maxEarlierResults = 6

type ExerciseResultsTable = readonly ExerciseResult[]

/** Loads the user's results for an exercise, and reloads them after each verdict. */
export function useExerciseResults(
  lab: string,
  exercise: string,
  verdict: GradingOutcome | null,
): ExerciseResultsTable {
  const [results, setResults] = useState<ExerciseResultsTable>([])
  useEffect(() => {
    let isCurrent = true
    getRpcClient()
      .exerciseResults({ lab, ...getRevisionParam(lab) })
      .then((response) => {
        if (isCurrent) setResults(response.results.filter((result) => result.exercise === exercise))
      }, showError)
    return () => {
      isCurrent = false
    }
  }, [lab, exercise, verdict])
  return results
}

const countStars = (results: ExerciseResultsTable) => {
  const maxSeeds = Math.max(0, ...results.map(({ solved, seeds }) => (solved ? seeds : 0)))
  return stars.filter((seeds) => maxSeeds >= seeds).length
}

/** Shows one star for a solution and more if it passes with more seeds. */
export function ExerciseStars({ results }: { results: ExerciseResultsTable }) {
  const count = countStars(results)
  if (count === 0) return null
  const passedSeeds = Math.max(...results.map(({ solved, seeds }) => (solved ? seeds : 0)))
  const label = t('exercise.starsEarned', { count, all: stars.length, held: passedSeeds })
  return (
    <span className="stars" role="img" aria-label={label} title={label}>
      {stars.map((_, index) => (index < count ? '★' : '☆')).join('')}
    </span>
  )
}

/** Explains how to earn the next star. */
export function NextStarHint({ results }: { results: ExerciseResultsTable }) {
  const count = countStars(results)
  if (count === 0 || count === stars.length) return null
  return (
    <p className="star-hint">
      {t('exercise.starsExplained', { second: stars[1], third: stars[2] })}
    </p>
  )
}

/** A button that grades a passing solution on enough seeds for the next star. */
export function TryMoreSeedsButton(props: {
  isSolved: boolean
  results: ExerciseResultsTable
  onTry: (seeds: number) => void
}) {
  const next = stars[countStars(props.results)]
  if (!props.isSolved || next === undefined) return null
  return (
    <Button tooltip={t('exercise.moreSeedsTooltip')} onClick={() => props.onTry(next)}>
      {t('exercise.testMoreSeeds', { seeds: next })}
    </Button>
  )
}

/** Shows the latest, best, and earlier measurements for each target of the exercise. */
export function ExerciseResultsTable({ results }: { results: ExerciseResultsTable }) {
  const measured = results.filter((result) => result.measured.length > 0)
  const last = measured.at(-1)
  if (last === undefined) return null
  return (
    <table className="results">
      <thead>
        <tr>
          <th>{t('exercise.target')}</th>
          <th>{t('exercise.thisAnswer')}</th>
          <th>{t('exercise.best')}</th>
          <th>{t('exercise.previous')}</th>
        </tr>
      </thead>
      <tbody>
        {last.measured.map((latest) => {
          const all = measured.flatMap((result) =>
            result.measured.filter(({ title }) => title === latest.title),
          )
          const best = findBestMeasurement(measured, latest.title)
          const before = all.slice(0, -1).slice(-maxEarlierResults).reverse()
          return (
            <tr key={latest.title}>
              <th>
                <CodeText text={latest.title} /> <small>{formatLimits(latest)}</small>
              </th>
              <td className={`num ${isExerciseTargetReached(latest) ? 'reached' : 'missed'}`}>
                {formatMeasurement(latest)}
              </td>
              <td className="num">{best === null ? '–' : formatMeasurement(best)}</td>
              <td className="num dim">{before.map(formatMeasurement).join(', ')}</td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}

const withUnit = (value: number, unit: string) => (unit === '' ? `${value}` : `${value} ${unit}`)
const formatMeasurement = ({ value, unit }: ExerciseTargetMeasurement) => withUnit(value, unit)

function formatLimits({ atMost, atLeast, unit }: ExerciseTargetMeasurement): string {
  const limits = [
    ...(atMost === undefined ? [] : [t('exercise.atMost', { value: withUnit(atMost, unit) })]),
    ...(atLeast === undefined ? [] : [t('exercise.atLeast', { value: withUnit(atLeast, unit) })]),
  ]
  return limits.join(', ')
}
