import { useCallback, useMemo, useRef } from 'react'
import { parseSystem } from '../../../../../system/format/parse.ts'
import { type GraphData, readIdleGraph } from '../../../../../system/view-data.ts'
import { useSize } from '../../../../../view/use-width.ts'
import { GraphCanvas } from './GraphCanvas.tsx'
import { useDirection, useGraphLayout } from './use-graph-layout.ts'

interface PreviewGraphProps {
  /** A valid system file. */
  readonly text: string
  /** The name of a node, or the key of a call or traffic source. */
  readonly selected?: string | undefined
  readonly onSelect?: ((scope: string | undefined) => void) | undefined
}

function readPreview(text: string): GraphData {
  const data = readIdleGraph(parseSystem(text).spec!)
  // In a run, all traffic sources share one scope. Here each can be selected by itself.
  return { ...data, calls: data.calls.map((call) => (call.isAsync ? call : { ...call, scope: call.key })) }
}

/** The graph of a system that is not running. It fills its parent. */
export function PreviewGraph({ text, selected, onSelect }: PreviewGraphProps) {
  const container = useRef<HTMLDivElement>(null)
  const [width, height] = useSize(container)
  const data = useMemo(() => readPreview(text), [text])
  const layout = useGraphLayout(data, text, useDirection())
  const toggle = useCallback(
    (scope: string) => onSelect?.(scope === selected ? undefined : scope),
    [onSelect, selected],
  )
  return (
    // biome-ignore lint/a11y/useSemanticElements: this groups graphics, not form fields
    <div ref={container} className="system-graph" role="group" aria-label="Preview graph">
      {width > 0 && height > 0 && (
        <GraphCanvas
          data={data}
          layout={layout}
          frame={{ width, height }}
          selection={{ scope: selected, onSelect: onSelect && toggle }}
          hasFigures={false}
        />
      )}
    </div>
  )
}
