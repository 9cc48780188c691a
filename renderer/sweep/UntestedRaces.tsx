import type { RaceTestSummary } from '../../app/protocol/race-types.ts'
import { t } from '../i18n/translate.ts'
import { InstallPostgres } from '../viewer/checks/InstallPostgres.tsx'

/** Says that races were not tested. `retry` is offered once a server has been installed. */
export function UntestedRaces(props: {
  races: RaceTestSummary | undefined
  retry: { label: string; run: () => void }
}) {
  const untested = props.races?.untested
  if (!untested) return null
  if (untested.reason === 'aborted') return <p>{untested.message}</p>
  return <InstallPostgres reason={t('postgres.racesUntested')} retry={props.retry} />
}
