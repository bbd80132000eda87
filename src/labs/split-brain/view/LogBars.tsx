import type { CSSProperties } from 'react'
import { nodeLetter } from '../../../base/units.ts'
import { Place } from '../../../view/scene/Scene.tsx'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import type { ClusterPartProps } from './layout.ts'
import type { LogSpan } from './log-spans.ts'
import { entryLooks as looks } from './roles.ts'

/** In pixels: the usual width of an entry, the least at which entries are told apart, and the width of a row's name. */
const PITCH = 12
const MIN_PITCH = 4
const NAME_WIDTH = 14
/** The number of agreed entries before the first difference. */
const LEAD_IN = 4

/** Draws the end of every node's log on one axis, from where the logs differ, and the writes that were overwritten. */
export function LogBars({
  cluster,
  layout: { height, logsLeft },
  right,
}: ClusterPartProps & { readonly right: number }) {
  const { firstShown, lost, lostSpans, nodes } = cluster
  const width = right - logsLeft - NAME_WIDTH
  const spans = [...nodes.flatMap((node) => node.spans), ...lostSpans]
  const usual = Math.max(8, Math.floor(width / PITCH))
  const end = Math.max(usual, ...spans.map(({ index, length }) => index + length - 1))
  const unsettled = spans.filter(({ state }) => state !== 'confirmed').map(({ index }) => index)
  const differsAt = Math.min(...unsettled, ...nodes.map(({ last }) => last))
  const start = Math.max(firstShown, Math.min(end - usual, differsAt - LEAD_IN))
  const pitch = width / (end - start)
  const row = (name: string, own: readonly LogSpan[]) => (
    <div key={name} className="brain-bar">
      <b className="scene-name">{nodes.length * 14 < height - 20 && name}</b>
      <div style={pitch < MIN_PITCH ? undefined : ({ '--pitch': `${pitch}px` } as CSSProperties)}>
        {own.map(({ index, length, state, term }) => (
          <i
            key={index}
            data-tone={looks[state][0]}
            data-object={state}
            data-even={state === 'confirmed' && term % 2 === 0}
            style={{ left: (index - 1 - start) * pitch, width: length * pitch }}
          />
        ))}
      </div>
    </div>
  )
  return (
    <Place box={[logsLeft, 2, right - logsLeft, height - 4]} className="brain-logs" object="logs">
      <h2>Logs</h2>
      {nodes.map((node) => row(nodeLetter(node.id), node.spans))}
      {lostSpans.length > 0 && row('✕', lostSpans)}
      <DroppedWork count={lost} label="lost" />
      <p>
        {(['confirmed', spans.some(({ state }) => state === 'risk') ? 'risk' : 'open'] as const).map((state) => (
          <span key={state} data-tone={looks[state][0]}>
            {looks[state][1]}
          </span>
        ))}
      </p>
    </Place>
  )
}
