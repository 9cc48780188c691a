import type { ChallengeContents } from '../../app/contract/challenges.ts'
import { BriefText } from './BriefText.tsx'

/** Explains the reference design of a stage and lists its files. */
export function ReferenceDesign(props: { challenge: ChallengeContents; stage: number }) {
  const { spec, references } = props.challenge
  const index = props.stage - 1
  return (
    <>
      <BriefText markdown={spec.stages[index]!.explanation} />
      {Object.entries(references[index]!).map(([file, text]) => (
        <details key={file}>
          <summary>
            <code>{file}</code>
          </summary>
          <pre>
            <code>{text}</code>
          </pre>
        </details>
      ))}
    </>
  )
}
