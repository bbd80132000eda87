import { useEffect } from 'react'
import { listGovernedParts } from '../../contract/display/governed.ts'
import { lightSettingsOfArrow, useHighlightedSettings } from '../ui/highlighted-settings.ts'
import type { DiagramProps } from './diagram-props.ts'
import type { DiagramTarget } from './interaction.ts'
import type { MountedDiagram } from './mount.ts'

/** Marks the arrows of the setting that the user points at, and the settings of the arrow that they point at. */
export function useSettingLinks(
  { lab, diagram }: DiagramProps,
  mounted: MountedDiagram | undefined,
  target: DiagramTarget | undefined,
): void {
  const { names, isFromArrow } = useHighlightedSettings()
  const setting = isFromArrow ? undefined : names[0]
  useEffect(() => {
    const values = mounted?.live.frame()?.params
    if (!mounted || !values || setting === undefined) return undefined
    const lines = listGovernedParts(lab, diagram, setting, values).flatMap(
      (key) => mounted.graphics.edges.get(key) ?? [],
    )
    const mark = (isHighlighted: boolean): void => {
      for (const { group, label } of lines) (label?.group ?? group).classList.toggle('d-linked', isHighlighted)
    }
    mark(true)
    return () => mark(false)
  }, [lab, diagram, mounted, setting])
  useEffect(() => {
    const values = mounted?.live.frame()?.params
    if (!values || target?.kind !== 'part') return undefined
    return lightSettingsOfArrow((name) => listGovernedParts(lab, diagram, name, values).includes(target.key))
  }, [lab, diagram, mounted, target])
}
