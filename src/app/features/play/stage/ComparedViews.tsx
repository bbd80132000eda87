import type { ViewTab } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { ComparedRuns } from '../compare/Comparison.tsx'
import { CaptionBar } from './CaptionBar.tsx'
import { TabView } from './Views.tsx'

interface ComparedViewsProps {
  readonly lab: AnyLab
  readonly tab: ViewTab
  readonly stacked: boolean
}

/** The selected view and the caption of both runs of a comparison. */
export default function ComparedViews({ lab, tab, stacked }: ComparedViewsProps) {
  return (
    <ComparedRuns lab={lab}>
      {(runLab) => (
        <>
          <TabView lab={runLab} tab={tab} natural={stacked || tab.kind === 'diagram'} compact />
          <CaptionBar tab={tab} />
        </>
      )}
    </ComparedRuns>
  )
}
