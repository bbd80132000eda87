import { LiveDiagram } from '../../../diagram/LiveDiagram.tsx'
import { useDisplayedRun } from '../../../state/session/displayed-run.ts'

/** The diagram of the mechanism that the run's settings select, without the picture. */
export function OverviewDiagram(props: Omit<React.ComponentProps<typeof LiveDiagram>, 'name'>) {
  const name = useDisplayedRun(({ frame }) => frame && props.lab.layout.overviewDiagram(frame.params))
  return name && <LiveDiagram {...props} name={name} />
}
