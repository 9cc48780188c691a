import { useEffect, useState } from 'react'
import type { ExerciseResult } from '../../app/contract/exercises.ts'
import { bestOf, isReached } from '../../app/exercise/targets.ts'
import type { Measured } from '../../app/protocol/exercise.ts'
import { Button } from '../controls/Button.tsx'
import { t } from '../i18n/translate.ts'
import { client, tellFailure } from '../store/client.ts'
import type { Verdict } from './grading-store.ts'

/** Seeds on which an answer has to hold for each star. */
const stars = [1, 50, 500] as const
/** Earlier results that are shown. */
const mostShown = 6

type Results = readonly ExerciseResult[]

/** What the reader's answers to an exercise came to, read again after each verdict. */
export function useResults(lab: string, exercise: string, verdict: Verdict | null): Results {
  const [results, setResults] = useState<Results>([])
  useEffect(() => {
    let isWanted = true
    client()
      .exerciseResults({ lab })
      .then((read) => {
        if (isWanted) setResults(read.results.filter((one) => one.exercise === exercise))
      }, tellFailure)
    return () => {
      isWanted = false
    }
  }, [lab, exercise, verdict])
  return results
}

const starsOf = (results: Results) => {
  const most = Math.max(0, ...results.map(({ solved, seeds }) => (solved ? seeds : 0)))
  return stars.filter((seeds) => most >= seeds).length
}

/** One for a solution, more for one that holds whatever the chances are. */
export function Stars({ results }: { results: Results }) {
  const count = starsOf(results)
  if (count === 0) return null
  const held = Math.max(...results.map(({ solved, seeds }) => (solved ? seeds : 0)))
  const label = t('exercise.ofStarsItHeld', { count, all: stars.length, held })
  return (
    <span className="stars" role="img" aria-label={label} title={label}>
      {stars.map((_, at) => (at < count ? '★' : '☆')).join('')}
    </span>
  )
}

/** The way to the next star, once an answer is solved. */
export function MoreSeeds(props: {
  isSolved: boolean
  results: Results
  onTry: (seeds: number) => void
}) {
  const next = stars[starsOf(props.results)]
  if (!props.isSolved || next === undefined) return null
  return (
    <Button tip={t('exercise.aSolutionHoldsWhatever')} onClick={() => props.onTry(next)}>
      {t('exercise.tryItOnSeeds', { seeds: next })}
    </Button>
  )
}

/** What the answers came to by the exercise's targets: the last one, the best, and those before. */
export function Results({ results }: { results: Results }) {
  const measured = results.filter((one) => one.measured.length > 0)
  const last = measured.at(-1)
  if (last === undefined) return null
  return (
    <table className="results">
      <thead>
        <tr>
          <th>{t('exercise.target')}</th>
          <th>{t('exercise.thisAnswer')}</th>
          <th>{t('exercise.best')}</th>
          <th>{t('exercise.before')}</th>
        </tr>
      </thead>
      <tbody>
        {last.measured.map((now) => {
          const all = measured.flatMap((one) =>
            one.measured.filter(({ title }) => title === now.title),
          )
          const best = bestOf(measured, now.title)
          const before = all.slice(0, -1).slice(-mostShown).reverse()
          return (
            <tr key={now.title}>
              <th>
                {now.title} <small>{limitOf(now)}</small>
              </th>
              <td className={`num ${isReached(now) ? 'reached' : 'missed'}`}>{written(now)}</td>
              <td className="num">{best === null ? '–' : written(best)}</td>
              <td className="num dim">{before.map(written).join(', ')}</td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}

const withUnit = (value: number, unit: string) => (unit === '' ? `${value}` : `${value} ${unit}`)
const written = ({ value, unit }: Measured) => withUnit(value, unit)

function limitOf({ atMost, atLeast, unit }: Measured): string {
  const limits = [
    ...(atMost === undefined ? [] : [t('exercise.atMost', { value: withUnit(atMost, unit) })]),
    ...(atLeast === undefined ? [] : [t('exercise.atLeast', { value: withUnit(atLeast, unit) })]),
  ]
  return limits.join(', ')
}
