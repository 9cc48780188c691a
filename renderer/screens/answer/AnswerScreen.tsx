import { useEffect, useState } from 'react'
import { toApiFailure } from '../../../app/contract/errors.ts'
import type { AnswerAddress } from '../../../app/design/answer/answer-url.ts'
import { parseAnswer } from '../../../app/design/answer/parse-answer.ts'
import { LoadingState } from '../../base/controls/LoadingState.tsx'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import { AnswerReader } from './AnswerReader.tsx'
import type { AnswerMaterial } from './answer-store.ts'
import '../../panes/lesson/note.css'
import '../../panes/lesson/lesson-column.css'
import '../guide/guide.css'
import '../whiteboard/whiteboard.css'
import './answer.css'

/** Shows the worked answer of a challenge. */
export function AnswerScreen({ address }: { address: AnswerAddress }) {
  return <Loader key={`${address.challenge}/${address.section}`} {...address} />
}

function Loader({ challenge, section }: AnswerAddress) {
  const [material, setMaterial] = useState<AnswerMaterial | null>(null)
  const [problem, setProblem] = useState<string | null>(null)
  useEffect(() => {
    getRpcClient()
      .openWorkedAnswer({ challenge })
      .then((opened) => {
        const { blocks } = parseAnswer(challenge, opened.markdown)
        setMaterial({ ...opened, challenge, blocks })
      })
      .catch((error: unknown) => setProblem(toApiFailure(error).message))
  }, [challenge])
  if (material === null) return <LoadingState problem={problem} />
  return <AnswerReader material={material} section={section} />
}
