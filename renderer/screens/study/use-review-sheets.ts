import { useEffect, useState } from 'react'
import { buildReviewSheet, type ReviewSheet } from '../../../app/progress/study/review-sheet.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import { addSavedAnswers } from '../../panes/lesson/quiz-answers.ts'

interface LoadedSheet extends ReviewSheet {
  readonly id: string
}

/** Loads the sheets of `labs`. Each lab is loaded once while the component is mounted. */
export function useReviewSheets(labs: readonly string[]): {
  sheets: readonly LoadedSheet[]
  isLoading: boolean
  problem: string | null
} {
  // A lab maps to null if it was deleted before it could be loaded.
  const [loaded, setLoaded] = useState<ReadonlyMap<string, LoadedSheet | null>>(new Map())
  const [problem, setProblem] = useState<string | null>(null)
  const missing = labs.filter((id) => !loaded.has(id)).join(' ')
  useEffect(() => {
    setProblem(null)
    if (missing === '') return
    let isCurrent = true
    const load = async () => {
      const ids = missing.split(' ')
      const material = await getRpcClient().reviewMaterial({ labs: ids })
      if (!isCurrent) return
      const added = new Map<string, LoadedSheet | null>(ids.map((id) => [id, null]))
      for (const lab of material.labs) {
        addSavedAnswers(lab.id, lab.answers ?? {})
        added.set(lab.id, { id: lab.id, ...buildReviewSheet(lab, material.glossary) })
      }
      setLoaded((before) => new Map([...before, ...added]))
    }
    load().catch((error: Error) => isCurrent && setProblem(error.message))
    return () => {
      isCurrent = false
    }
  }, [missing])
  const sheets = labs.flatMap((id) => loaded.get(id) ?? [])
  return { sheets, isLoading: missing !== '' && problem === null, problem }
}
