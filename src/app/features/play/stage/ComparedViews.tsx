import '../../../state/run/comparison-run.ts'
import type { ViewTab } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { PhoneFigure } from '../../../state/page/panels.ts'
import { ComparedRuns } from '../compare/Comparison.tsx'
import { CaptionBar } from './CaptionBar.tsx'
import { TabView } from './Views.tsx'

interface ComparedViewsProps {
  readonly lab: AnyLab
  readonly tab: ViewTab
  readonly natural: boolean
  /** The part of the Overview that a phone shows. */
  readonly figure: PhoneFigure | undefined
}

/** The selected view and the caption of both runs of the builder's comparison. */
export default function ComparedViews({ lab, tab, natural, figure }: ComparedViewsProps) {
  return (
    <ComparedRuns lab={lab} inTurn={figure !== undefined}>
      {(runLab) => (
        <>
          <TabView
            lab={runLab}
            tab={tab}
            natural={natural || (!figure && tab.kind === 'diagram')}
            figure={figure}
            compact
          />
          <CaptionBar tab={tab} />
        </>
      )}
    </ComparedRuns>
  )
}
