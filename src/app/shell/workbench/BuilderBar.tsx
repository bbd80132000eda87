import './builder-bar.css'
import type { AnyLab } from '../../../contract/lab.ts'
import { FirstLoad } from '../../features/builder/system/builder/FirstLoad.tsx'
import { GraphEditBar } from '../../features/builder/system/graph/editing/EditBar.tsx'
import { JourneyBar } from '../../features/builder/system/journey/JourneyBar.tsx'
import type { Layout } from '../../ui/layout.ts'
import SystemMenu from './SystemMenu.tsx'

/** The builder's steps, with the controls for which a small window has no room in its top bar or above its graph. */
export default function BuilderBar({ lab, layout }: { readonly lab: AnyLab; readonly layout: Layout }) {
  return (
    <>
      {layout === 'phone' && <FirstLoad lab={lab} />}
      {layout === 'phone' && <GraphEditBar />}
      {layout === 'tablet' && <SystemMenu lab={lab} />}
      <JourneyBar lab={lab} />
      {layout === 'phone' && <SystemMenu lab={lab} />}
    </>
  )
}
