import { ChevronsLeft, ChevronsRight } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { Group, type Layout, type LayoutChangedMeta, Panel, Separator, usePanelRef } from 'react-resizable-panels'
import { setPreferences, usePreferences } from '../../state/storage/preferences.ts'
import { IconButton } from '../../ui/IconButton.tsx'

const SEPARATOR_WIDTH = 1
const COLLAPSED_WIDTH = 36
const MIN_SIDE_WIDTH = 280
const MIN_CENTRE_WIDTH = 360

/** `open` and `width` name the preferences that store each column's state. */
const sides = {
  left: { label: 'Settings', open: 'controlsOpen', width: 'leftWidth' },
  right: { label: 'Results', open: 'guideOpen', width: 'rightWidth' },
} as const

/** Saves column widths after a user's resize. Automatic resizes, such as in a small window, are not saved. */
function saveLayout(layout: Layout, { isUserInteraction }: LayoutChangedMeta): void {
  if (!isUserInteraction) return
  for (const [id, side] of Object.entries(sides)) {
    const width = Math.round(((layout[id] ?? 0) / 100) * (innerWidth - 2 * SEPARATOR_WIDTH))
    const open = width > MIN_SIDE_WIDTH / 2
    setPreferences({ [side.open]: open, ...(open && { [side.width]: width }) })
  }
}

/** Three resizable columns. The side columns can be collapsed. */
export function Columns({ left, centre, right }: Readonly<Record<'left' | 'centre' | 'right', ReactNode>>) {
  return (
    <Group onLayoutChanged={saveLayout}>
      <SideColumn id="left">{left}</SideColumn>
      <Separator className="column-separator" aria-label="Resize settings" />
      <Panel id="centre" minSize={MIN_CENTRE_WIDTH}>
        {centre}
      </Panel>
      <Separator className="column-separator" aria-label="Resize results" />
      <SideColumn id="right">{right}</SideColumn>
    </Group>
  )
}

function SideColumn({ id, children }: { readonly id: keyof typeof sides; readonly children: ReactNode }) {
  const side = sides[id]
  const panel = usePanelRef()
  const open = usePreferences((state) => state[side.open])
  const width = usePreferences((state) => Math.max(MIN_SIDE_WIDTH, state[side.width]))
  const size = open ? width : COLLAPSED_WIDTH
  const [initialSize] = useState(size)
  useEffect(() => {
    if (panel.current?.isCollapsed() === open) panel.current.resize(size)
  }, [open, size, panel])
  return (
    <Panel
      id={id}
      panelRef={panel}
      collapsible
      collapsedSize={COLLAPSED_WIDTH}
      defaultSize={initialSize}
      minSize={MIN_SIDE_WIDTH}
      maxSize="45%"
      groupResizeBehavior="preserve-pixel-size"
    >
      <div className="side-column">
        {open ? (
          children
        ) : (
          <>
            <IconButton
              label={`Expand ${side.label.toLowerCase()}`}
              icon={id === 'left' ? ChevronsRight : ChevronsLeft}
              onClick={() => setPreferences({ [side.open]: true })}
            />
            <p className="collapsed-label">{side.label}</p>
          </>
        )}
      </div>
    </Panel>
  )
}
