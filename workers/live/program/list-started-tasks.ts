/** Finds the parts of a Makefile, a justfile, or a Taskfile that a command executes. */

export interface Task {
  /** The line at which the text starts in its file. */
  readonly line: number
  readonly text: string
}

/** Matches the first line of a task or a variable, and the lines that are indented further. */
const formatDefinition = (name: string): string =>
  String.raw`^(?<indent> *)(?:export +)?@?(?:${name})(?![\w-]).*[:=].*(?:\n(?:\k<indent>[ \t].*|#.*|$))*`
/** Without an argument, make and just run their first task. */
const firstTaskPattern = /^@?(\w[\w-]*)[^\n=]*:(?!=)/m
/** The other words of a task are arguments of programs, even if a task has the same name. */
const startsTasksPattern = /\b(make|just|task|deps)\b/i

const listWords = (text: string): string[] => text.match(/\w(?:[\w./:-]*\w)?/g) ?? []

/** Includes the tasks that those depend on or start, and the variables that they use. */
export function listStartedTasks(file: string, command: string): Task[] {
  const find = (name: string): Task[] =>
    [...file.matchAll(new RegExp(formatDefinition(RegExp.escape(name)), 'gm'))].map(
      ({ 0: text, index }) => ({ line: file.slice(0, index).split('\n').length, text }),
    )
  const names = new Set(listWords(command).filter((name) => find(name).length > 0))
  if (names.size === 0)
    names.add(/^tasks:/m.test(file) ? 'default' : (firstTaskPattern.exec(file)?.[1] ?? 'default'))
  const tasks: Task[] = []
  for (const name of names)
    for (const task of find(name)) {
      tasks.push(task)
      const starts = task.text
        .split('\n')
        .filter((it, at) => at === 0 || startsTasksPattern.test(it))
      const variables = task.text.match(/(?<=\$[({]|\{\{[ .]*)\w+/g) ?? []
      for (const next of [...starts.flatMap(listWords), ...variables]) names.add(next)
    }
  return tasks
}
