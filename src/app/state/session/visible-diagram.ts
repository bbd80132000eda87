import { create } from 'zustand'
import type { VisibleDiagram } from '../../../contract/display/visible-parts.ts'

/** The live diagram on screen, which stepping and Why follow. Each live diagram registers itself while mounted. */
export const useVisibleDiagram = create<{ readonly diagram?: VisibleDiagram | undefined }>()(() => ({}))
