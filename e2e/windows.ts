import { devices } from '@playwright/test'

// A browser's window is smaller than its screen. These are the sizes that a page really gets.

/** A maximized browser on a screen of 1280 x 720. The tests use it unless they name another. */
export const LAPTOP = { width: 1280, height: 620 }
export const DESKTOP = { width: 1920, height: 950 }
export const HALF_SCREEN = { width: 960, height: 900 }
export const PROJECTOR = { width: 1024, height: 768 }
export const TABLET = { width: 810, height: 1080 }

const { viewport, hasTouch, isMobile } = devices['iPhone 13']

/** 390 x 664. */
export const PHONE = viewport
export const LANDSCAPE = { width: PHONE.height, height: PHONE.width }

/** The options of `test.use` for a phone with a touch screen. */
export const TOUCH_PHONE = { viewport, hasTouch, isMobile }
