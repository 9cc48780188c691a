import { useMemo } from 'react'
import type { LabContents } from '../../app/contract/api.ts'
import { type Block, parseBlocks, parseInline, takenOut } from '../../app/note/parse-blocks.ts'
import { plainText } from '../../app/note/parse-inline.ts'
import { showPlace } from '../store/editor-position.ts'
import { labStore } from '../store/lab.ts'
import { filesOf, textOf, variantsOf } from '../store/variant-files.ts'
import { footnotesIn, placeOf } from './footnotes.ts'
import { InstantLink } from './InstantLink.tsx'
import { LiveBlock } from './LiveBlock.tsx'
import { withoutRepeats } from './moments.ts'
import type { LessonContext } from './Prose.tsx'
import { QuestionBox } from './QuestionBox.tsx'
import { RunNumber } from './RunNumber.tsx'

/** Parses a lab's `note.md` into the lesson and its exercises section. */
export function useLesson({ summary, note, glossary }: LabContents) {
  return useMemo((): readonly [lesson: readonly Block[], tasks: readonly Block[]] => {
    const terms = glossary.map(({ term }) => term).filter((term) => term !== summary.title)
    const [lesson, tasks] = takenOut(parseBlocks(note.markdown, terms), 'exercises')
    return [withoutRepeats(lesson), tasks]
  }, [note, glossary, summary.title])
}

export function useWorld(contents: LabContents): LessonContext {
  return useMemo(() => {
    const numbers = Object.keys(contents.variants).flatMap((variant) =>
      filesOf(contents).flatMap((file) =>
        footnotesIn(textOf(contents, {}, variant, file) ?? '').map(({ number }) => number),
      ),
    )
    return {
      meanings: new Map(
        contents.glossary.map(({ term, meaning }) => [term, plainText(parseInline(meaning))]),
      ),
      footnotes: new Set(numbers),
      moments: new Map(),
      onFootnote: (number) => {
        const { edits, variant } = labStore.get()
        const location = placeOf(contents, edits, variant, number)
        if (location && variantsOf(contents).includes(location.variant)) showPlace(location)
      },
      number: (part) => <RunNumber part={part} contents={contents} />,
      instant: (at, children) => (
        <InstantLink at={at} contents={contents}>
          {children}
        </InstantLink>
      ),
      question: (question, world) => <QuestionBox {...{ question, contents, world }} />,
      live: (block, moment) => <LiveBlock {...{ block, contents, moment }} />,
    }
  }, [contents])
}
