/** The texts that the page offers before the user has edited them. */

export interface RaceExample {
  readonly name: string
  readonly title: string
  readonly text: string
}

const { './own.sql': ownStartingText, ...files } = import.meta.glob<string>(
  ['./own.sql', '../../../resources/races/*.sql'],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
)

/** The first line of an example is a comment with its title. */
export const raceExamples: readonly RaceExample[] = Object.entries(files)
  .map(([file, text]) => ({
    name: /([^/]+)\.sql$/.exec(file)![1]!,
    title: /^-- (.*)/.exec(text)![1]!,
    text,
  }))
  .sort((a, b) => a.title.localeCompare(b.title, 'en'))

export const firstExampleName = 'deadlock'
export const ownFileName = 'own'

export const findRaceExample = (name: string): RaceExample | undefined =>
  raceExamples.find((example) => example.name === name)

export const getStartingText = (name: string): string =>
  findRaceExample(name)?.text ?? ownStartingText!
