/** Combines the English strings of the app with those of each kind of figure. */
import boundaries from '../figure/kinds/boundaries/en.json' with { type: 'json' }
import clocks from '../figure/kinds/clocks/en.json' with { type: 'json' }
import copies from '../figure/kinds/copies/en.json' with { type: 'json' }
import flow from '../figure/kinds/flow/en.json' with { type: 'json' }
import gate from '../figure/kinds/gate/en.json' with { type: 'json' }
import history from '../figure/kinds/history/en.json' with { type: 'json' }
import logs from '../figure/kinds/logs/en.json' with { type: 'json' }
import messages from '../figure/kinds/messages/en.json' with { type: 'json' }
import pages from '../figure/kinds/pages/en.json' with { type: 'json' }
import queues from '../figure/kinds/queues/en.json' with { type: 'json' }
import replicas from '../figure/kinds/replicas/en.json' with { type: 'json' }
import ring from '../figure/kinds/ring/en.json' with { type: 'json' }
import shuffle from '../figure/kinds/shuffle/en.json' with { type: 'json' }
import spans from '../figure/kinds/spans/en.json' with { type: 'json' }
import split from '../figure/kinds/split/en.json' with { type: 'json' }
import steps from '../figure/kinds/steps/en.json' with { type: 'json' }
import tape from '../figure/kinds/tape/en.json' with { type: 'json' }
import tiers from '../figure/kinds/tiers/en.json' with { type: 'json' }
import windows from '../figure/kinds/windows/en.json' with { type: 'json' }
import app from './en.json' with { type: 'json' }

export const english = {
  ...app,
  ...boundaries,
  ...clocks,
  ...copies,
  ...flow,
  ...gate,
  ...history,
  ...logs,
  ...messages,
  ...pages,
  ...queues,
  ...replicas,
  ...ring,
  ...shuffle,
  ...spans,
  ...split,
  ...steps,
  ...tape,
  ...tiers,
  ...windows,
}
