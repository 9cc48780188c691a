/** Loads the starter of an exercise, and follows the results of the learner's program. */
import { useEffect, useState } from 'react'
import type { StarterLanguage } from '../../../../app/content/starters/starter-types.ts'
import type { ApiParams, LabContents } from '../../../../app/contract/api.ts'
import type { OpenedStarter, StarterStatus } from '../../../../app/contract/starters.ts'
import { preferencesStore } from '../../../base/store/preferences.ts'
import { getRpcClient, showError } from '../../../base/store/rpc-client-and-notices.ts'
import { useStore } from '../../../create-store.ts'

export interface ProgramState {
  readonly key: ApiParams<'readStarterStatus'>
  readonly contract: OpenedStarter['contract']
  readonly starter: OpenedStarter['languages'][StarterLanguage]
  /** Null until it has loaded. */
  readonly status: StarterStatus | null
  setStatus(status: StarterStatus): void
}

const pollMs = 1_500

/** `program` is null if the exercise is solved in TypeScript. */
export function useProgram(
  { summary: { id: lab } }: LabContents,
  exercise: string,
): { offersLanguages: boolean; program: ProgramState | null } {
  const [opened, setOpened] = useState<OpenedStarter | null>(null)
  useEffect(() => {
    let isCurrent = true
    getRpcClient()
      .openStarter({ lab, exercise })
      .then(({ starter }) => isCurrent && setOpened(starter), showError)
    return () => {
      isCurrent = false
    }
  }, [lab, exercise])
  const offersLanguages = opened?.contract.exercise === exercise
  const preferred = useStore(preferencesStore, (preferences) => preferences.programLanguage)
  const language = offersLanguages ? preferred : null

  const id = JSON.stringify([lab, exercise, language])
  const [loaded, setLoaded] = useState<{ id: string; status: StarterStatus } | null>(null)
  const setStatus = (status: StarterStatus): void =>
    setLoaded((earlier) =>
      JSON.stringify(earlier) === JSON.stringify({ id, status }) ? earlier : { id, status },
    )
  useEffect(() => {
    if (language === null) return
    let isCurrent = true
    let timer: ReturnType<typeof setTimeout>
    async function poll(): Promise<void> {
      // The window reports a lost connection itself, and the next request repeats this one.
      const status = await getRpcClient()
        .readStarterStatus({ lab, exercise, language: language! })
        .catch(() => null)
      if (!isCurrent) return
      if (status !== null) setStatus(status)
      timer = setTimeout(poll, pollMs)
    }
    void poll()
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [id])

  if (language === null) return { offersLanguages, program: null }
  const program: ProgramState = {
    key: { lab, exercise, language },
    contract: opened!.contract,
    starter: opened!.languages[language],
    status: loaded?.id === id ? loaded.status : null,
    setStatus,
  }
  return { offersLanguages, program }
}
