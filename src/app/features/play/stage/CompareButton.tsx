import { useCompareInStage } from '../../../state/page/compare-in-stage.ts'

/**
 * Shows the Compare button for the recipient of a link, while the original above the controls is scrolled out of view.
 * Otherwise it renders its children.
 */
export function CompareButton({ children }: React.PropsWithChildren) {
  const compare = useCompareInStage((state) => state.compare)
  if (!compare) return children
  return (
    <button type="button" className="button small primary compare-change" onClick={compare.run}>
      {compare.label}
    </button>
  )
}
