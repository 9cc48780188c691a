import { t } from '../../../base/i18n/translate.ts'
import { RowCell } from './cells.tsx'
import type { Tone } from './colors.ts'
import type { Box } from './geometry.ts'
import { Label } from './text.tsx'

interface Result {
  readonly text: string
  readonly tone?: Tone
  readonly problem?: 'missing' | 'wrong' | undefined
}

const pitch = 26

/** The rows of a response, and those that it lacks. If they do not fit, it keeps the problems. */
export function ResultList(props: Box & { event: number; results: readonly Result[] }) {
  const { x, width, event, results } = props
  const room = Math.max(2, Math.floor(props.height / pitch))
  const kept = results
    .toSorted((a, b) => Number(!a.problem) - Number(!b.problem))
    .slice(0, results.length > room ? room - 1 : room)
  const omitted = results.filter((result) => !kept.includes(result))
  // A missing row is not part of the response, so it is counted separately.
  const missing = omitted.filter(({ problem }) => problem === 'missing').length
  const count = omitted.length - missing
  return (
    <>
      {results
        .filter((result) => kept.includes(result))
        .map(({ text, tone, problem }, i) => (
          <RowCell
            key={i}
            {...{ event, x, width, text }}
            y={props.y + i * pitch}
            height={22}
            tone={problem ? 'failure' : tone}
            state={problem === 'missing' ? 'missing' : 'normal'}
            ink="strong"
            note={problem && t(`resultList.${problem}`)}
          />
        ))}
      {(omitted.length > 0 || results.length === 0) && (
        <Label x={x} y={props.y + kept.length * pitch + 15}>
          {missing > 0
            ? t('resultList.restAndMissing', { count, missing })
            : t('resultList.rest', { count })}
        </Label>
      )}
    </>
  )
}
