/** Combines the English strings of the app, of its larger areas, and of each kind of figure. */
import orders from '../../../app/judge/order-messages/en.json' with { type: 'json' }
import architecture from '../../panes/figure/kinds/architecture/en.json' with { type: 'json' }
import areas from '../../panes/figure/kinds/areas/en.json' with { type: 'json' }
import boundaries from '../../panes/figure/kinds/boundaries/en.json' with { type: 'json' }
import clocks from '../../panes/figure/kinds/clocks/en.json' with { type: 'json' }
import connections from '../../panes/figure/kinds/connections/en.json' with { type: 'json' }
import copies from '../../panes/figure/kinds/copies/en.json' with { type: 'json' }
import feeds from '../../panes/figure/kinds/feeds/en.json' with { type: 'json' }
import flow from '../../panes/figure/kinds/flow/en.json' with { type: 'json' }
import gate from '../../panes/figure/kinds/gate/en.json' with { type: 'json' }
import history from '../../panes/figure/kinds/history/en.json' with { type: 'json' }
import levels from '../../panes/figure/kinds/levels/en.json' with { type: 'json' }
import logs from '../../panes/figure/kinds/logs/en.json' with { type: 'json' }
import messages from '../../panes/figure/kinds/messages/en.json' with { type: 'json' }
import nearby from '../../panes/figure/kinds/nearby/en.json' with { type: 'json' }
import pages from '../../panes/figure/kinds/pages/en.json' with { type: 'json' }
import partitions from '../../panes/figure/kinds/partitions/en.json' with { type: 'json' }
import postings from '../../panes/figure/kinds/postings/en.json' with { type: 'json' }
import queues from '../../panes/figure/kinds/queues/en.json' with { type: 'json' }
import replicas from '../../panes/figure/kinds/replicas/en.json' with { type: 'json' }
import ring from '../../panes/figure/kinds/ring/en.json' with { type: 'json' }
import shuffle from '../../panes/figure/kinds/shuffle/en.json' with { type: 'json' }
import sketch from '../../panes/figure/kinds/sketch/en.json' with { type: 'json' }
import spans from '../../panes/figure/kinds/spans/en.json' with { type: 'json' }
import split from '../../panes/figure/kinds/split/en.json' with { type: 'json' }
import steps from '../../panes/figure/kinds/steps/en.json' with { type: 'json' }
import tape from '../../panes/figure/kinds/tape/en.json' with { type: 'json' }
import tiers from '../../panes/figure/kinds/tiers/en.json' with { type: 'json' }
import windows from '../../panes/figure/kinds/windows/en.json' with { type: 'json' }
import challenge from './challenge/en.json' with { type: 'json' }
import courses from './courses/en.json' with { type: 'json' }
import app from './en.json' with { type: 'json' }
import guides from './guides/en.json' with { type: 'json' }
import interview from './interview/en.json' with { type: 'json' }
import live from './live/en.json' with { type: 'json' }
import log from './log/en.json' with { type: 'json' }
import model from './model/en.json' with { type: 'json' }
import notebooks from './notebooks/en.json' with { type: 'json' }
import overview from './overview/en.json' with { type: 'json' }
import program from './program/en.json' with { type: 'json' }
import races from './races/en.json' with { type: 'json' }
import send from './send/en.json' with { type: 'json' }
import story from './story/en.json' with { type: 'json' }
import study from './study/en.json' with { type: 'json' }
import trace from './trace/en.json' with { type: 'json' }
import whiteboard from './whiteboard/en.json' with { type: 'json' }

export const english = {
  ...app,
  ...challenge,
  ...courses,
  ...guides,
  ...interview,
  ...live,
  ...log,
  ...model,
  ...notebooks,
  ...orders,
  ...overview,
  ...program,
  ...races,
  ...send,
  ...story,
  ...study,
  ...trace,
  ...whiteboard,
  ...architecture,
  ...areas,
  ...boundaries,
  ...clocks,
  ...connections,
  ...copies,
  ...flow,
  ...feeds,
  ...gate,
  ...history,
  ...levels,
  ...logs,
  ...messages,
  ...nearby,
  ...pages,
  ...partitions,
  ...postings,
  ...queues,
  ...replicas,
  ...ring,
  ...shuffle,
  ...sketch,
  ...spans,
  ...split,
  ...steps,
  ...tape,
  ...tiers,
  ...windows,
}
