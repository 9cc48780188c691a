/**
 * The commands that set up, build, and start a starter in its folder. They are for a POSIX shell,
 * because `--service` needs WSL on Windows.
 */
import type { StarterLanguage } from './starter-types.ts'

export interface StarterToolchain {
  /** Completes the sentence "You need …". */
  readonly prerequisites: string
  /** The file in which the learner writes the pattern. */
  readonly mainFile: string
  readonly setupCommands: readonly string[]
  /** Every crash restarts the program, so the start command must not build it. */
  readonly buildCommand?: string
  readonly startCommand: string
}

export const starterToolchains: Readonly<Record<StarterLanguage, StarterToolchain>> = {
  python: {
    prerequisites: 'Python 3.15 or later',
    mainFile: 'main.py',
    setupCommands: [
      'python3 check_version.py && python3 -m venv .venv',
      '.venv/bin/pip install -r requirements.txt',
    ],
    startCommand: '.venv/bin/python main.py',
  },
  go: {
    prerequisites: 'Go 1.27 or later',
    mainFile: 'main.go',
    setupCommands: ['go mod download'],
    buildCommand: 'go build -o service',
    startCommand: './service',
  },
  java: {
    prerequisites: 'JDK 25 or later and Maven 3.10 or later',
    mainFile: 'src/main/java/service/Main.java',
    setupCommands: ['mvn package'],
    buildCommand: 'mvn -q package',
    startCommand: 'java -jar target/service.jar',
  },
}
