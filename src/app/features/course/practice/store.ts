import { create } from 'zustand'
import type { FeaturedControls } from '../../play/parameters/Settings.tsx'

/** The settings of the displayed task. The card publishes them, so that the lab page does not load the course. */
export const useTaskControls = create<{ readonly featured?: FeaturedControls | undefined }>()(() => ({}))
