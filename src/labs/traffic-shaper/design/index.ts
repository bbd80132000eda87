import { eraseTypes } from '../../../contract/lab.ts'
import type { ProjectOptions } from '../../../design/code/project.ts'
import { listMechanismSettings } from '../../../design/hidden-controls.ts'
import { charts } from '../charts.ts'
import { params, type ShaperParams } from '../params.ts'

const dropLabels: Readonly<Record<string, string>> = { full: 'on arrival', late: 'by dequeue()' }

export const projectOptions: ProjectOptions<ShaperParams> = {
  // The picture then draws a lane for each flow, and Compare runs fair queueing.
  needs: {
    scheduler: 'drr',
    between: 'connection',
    inside: 'fifo',
    overhead: 0,
    callsLimit: 'none',
    filmLimit: 'none',
    webLimit: 'none',
    uploadsLimit: 'none',
  },
  replacedSettings: listMechanismSettings(params, ['shapedTo', 'shaperBurst']),
  mainSettings: ['shapedTo', 'shaperBurst'],
  hides: ['htb', 'fq', 'codel'],
  unchecked: ['busy', 'drr'],
  parts: {
    'packet.chosen': { label: 'your<br/>choice', description: 'Your dequeue() selected the packet.' },
    'packet.held': { label: 'wait', description: 'Your dequeue() chose to wait. This is the oldest queued packet.' },
    'packet.full': { label: 'false', description: 'Your enqueue() returned false.' },
    'packet.late': { label: 'drop', description: 'Your dequeue() dropped the packet.' },
  },
  changes: eraseTypes({
    charts: charts.map((chart) => ({
      ...chart,
      series: chart.series.map((each) => ({ ...each, label: dropLabels[each.probe] ?? each.label })),
    })),
  }),
}
