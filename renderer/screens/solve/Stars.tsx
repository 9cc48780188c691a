import { useEffect, useState } from 'react'
import type { ApiResult } from '../../../app/contract/api.ts'
import type { ExerciseResult } from '../../../app/contract/exercises.ts'
import { t } from '../../base/i18n/translate.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { useWorkVersion } from '../../base/store/watch-saved-work.ts'

/** The number of seeds that a solution must pass for each star. */
const stars = [1, 50, 500] as const

type Results = readonly ExerciseResult[]

/** Loads the user's results for an exercise, and reloads them after each verdict. */
export function useExerciseResults(
  lab: string,
  exercise: string,
  verdict: object | null,
): { results: Results; isSolvedEarlier: boolean } {
  const [loaded, setLoaded] = useState<ApiResult<'exerciseResults'>>()
  const version = useWorkVersion('results')
  useEffect(() => {
    let isCurrent = true
    getRpcClient()
      .exerciseResults({ lab })
      .then((response) => isCurrent && setLoaded(response), showError)
    return () => {
      isCurrent = false
    }
  }, [lab, verdict, version])
  const { results = [], solvedEarlier = [] } = loaded ?? {}
  return {
    results: results.filter((result) => result.exercise === exercise),
    isSolvedEarlier: solvedEarlier.includes(exercise),
  }
}

const countPassedSeeds = (results: Results) =>
  Math.max(0, ...results.map(({ solved, seeds }) => (solved ? seeds : 0)))
const countStars = (results: Results) =>
  stars.filter((seeds) => countPassedSeeds(results) >= seeds).length

/** Appears only after the learner has checked more seeds, so that a solution looks complete. */
export function ExerciseStars({ results }: { results: Results }) {
  const count = countStars(results)
  if (count <= 1) return null
  const held = countPassedSeeds(results)
  const label = t('exercise.starsEarned', { count, all: stars.length, held })
  return (
    <span className="stars" role="img" aria-label={label} title={label}>
      {stars.map((_, index) => (index < count ? '★' : '☆')).join('')}
    </span>
  )
}

/** Explains the stars, and grades a passing solution on enough seeds for the next one. */
export function StarProgress(props: { results: Results; onTry: (seeds: number) => void }) {
  const next = stars[Math.max(1, countStars(props.results))]
  if (next === undefined) return null
  return (
    <p className="solve-section">
      {t('exercise.starsExplained', { second: stars[1], third: stars[2] })}{' '}
      <button type="button" className="solve-link" onClick={() => props.onTry(next)}>
        {t('exercise.testMoreSeeds', { seeds: next })}
      </button>
    </p>
  )
}
