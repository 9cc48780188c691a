/** Keeps the help URLs of earlier releases working after their pages have moved or merged. */
import type { HelpAddress } from './help-url.ts'
import { manualPages } from './manual-pages.ts'

interface Move {
  /** The earlier page. */
  readonly from: string
  /** The earlier sections that moved. Without them, the move applies to the rest of the page. */
  readonly sections?: readonly string[]
  /** The current page. */
  readonly to: string
  /** The current section. The default is the requested one. */
  readonly section?: string
}

/** The first matching entry applies. A page that has only moved into a folder needs none. */
const moves: readonly Move[] = [
  { from: 'patterns/README', to: 'docs/author/writing-labs' },
  { from: 'patterns/simulation', to: 'docs/reference/simulation' },
  { from: 'docs/README', sections: ['using-orrery'], to: 'docs/README', section: 'learning' },
  { from: 'docs/README', sections: ['writing-services'], to: 'docs/README', section: 'reference' },
  {
    from: 'docs/README',
    sections: ['writing-labs'],
    to: 'docs/README',
    section: 'writing-and-teaching',
  },
  {
    from: 'docs/benchmarks',
    sections: ['results', 'method'],
    to: 'docs/contribute/benchmarks',
    section: 'benchmarks',
  },
  {
    from: 'docs/challenges',
    sections: ['command-line', 'how-a-submission-is-judged'],
    to: 'docs/reference/challenges',
  },
  { from: 'docs/challenges', to: 'docs/learn/designing', section: 'challenges' },
  { from: 'docs/charts', sections: ['reading-a-chart'], to: 'docs/reference/window' },
  { from: 'docs/charts', to: 'docs/learn/studying', section: 'charts' },
  { from: 'docs/courses', to: 'docs/learn/studying', section: 'courses' },
  {
    from: 'docs/desktop',
    sections: ['reporting-a-problem', 'licenses'],
    to: 'docs/learn/installing',
  },
  { from: 'docs/desktop', to: 'docs/reference/window', section: 'keyboard' },
  { from: 'docs/guides', sections: ['entering-an-estimate'], to: 'docs/reference/window' },
  { from: 'docs/guides', to: 'docs/learn/designing', section: 'guides' },
  { from: 'docs/interviews', to: 'docs/learn/designing', section: 'interviews' },
  { from: 'docs/own-designs', to: 'docs/reference/testing-your-own-code' },
  {
    from: 'docs/own-systems',
    sections: ['a-first-design'],
    to: 'docs/learn/designing',
    section: 'a-design-of-your-own',
  },
  {
    from: 'docs/own-systems',
    sections: ['steps-and-promises'],
    to: 'docs/reference/own-systems',
    section: 'steps-and-requirements',
  },
  {
    from: 'docs/own-systems',
    sections: ['rules'],
    to: 'docs/reference/own-systems',
    section: 'your-requirements',
  },
  {
    from: 'docs/own-systems',
    sections: ['what-test-does'],
    to: 'docs/reference/own-systems',
    section: 'what-check-does',
  },
  {
    from: 'docs/send',
    sections: ['inputs-and-verdicts', 'on-the-command-line'],
    to: 'docs/reference/inputs',
  },
  { from: 'docs/studying', sections: ['keyboard'], to: 'docs/reference/window' },
  {
    from: 'docs/whiteboard',
    sections: ['keyboard'],
    to: 'docs/reference/window',
    section: 'whiteboard-keys',
  },
  {
    from: 'ARCHITECTURE',
    sections: [
      'edits-and-inputs',
      'histories',
      'charts-and-data',
      'stepping',
      'sweeps-and-grading',
      'real-time-hosts',
      'challenges-the-whiteboard-and-interviews',
      'guides-and-courses',
      'exported-projects',
      'components-and-websockets',
      'broker-clients',
      'postgresql',
      'workspaces',
      'layouts',
      'the-desktop-window',
      'startup',
      'packaging',
    ],
    to: 'ARCHITECTURE',
    section: 'further-reading',
  },
  {
    from: 'CHANGELOG',
    sections: [
      'verdicts-and-edits',
      'send-data-and-live-labs',
      'services-and-libraries',
      'labs',
      'courses',
      'your-notes-and-the-first-start',
    ],
    to: 'CHANGELOG',
    section: '080',
  },
]

/** Returns the address itself if it is current or unknown. */
export function findCurrentAddress({ page, section }: HelpAddress): HelpAddress {
  const move = moves.find(
    ({ from, sections }) => from === page && (sections?.includes(section ?? '') ?? true),
  )
  if (move) return { page: move.to, section: move.section ?? section }
  const inFolder = manualPages.find(({ id }) => id.replace(/^docs\/\w+\//, 'docs/') === page)
  return { page: inFolder?.id ?? page, section }
}
