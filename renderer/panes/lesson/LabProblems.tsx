import { CodeText } from '../../base/controls/CodeText.tsx'

/** Lists the errors in the files of a lab or a design. */
export function LabProblems({ problems }: { problems: readonly string[] }) {
  return [...new Set(problems)].map((problem) => (
    <p key={problem} className="fault">
      <CodeText text={problem} />
    </p>
  ))
}
