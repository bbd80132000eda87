import { Moon, Sun } from 'lucide-react'
import { isDarkTheme, setPreferences, usePreferences } from '../../../state/storage/preferences.ts'

/** Toggles the theme. Selecting the system's theme resumes following the system. */
export function switchTheme(): void {
  const next = isDarkTheme() ? 'light' : 'dark'
  const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light'
  setPreferences({ theme: next === system ? 'system' : next })
}

export function ThemeButton() {
  usePreferences((state) => state.theme)
  const dark = isDarkTheme()
  const Icon = dark ? Sun : Moon
  const label = dark ? 'Light theme' : 'Dark theme'
  return (
    <button type="button" className="icon-button" aria-label={label} data-hint={label} onClick={switchTheme}>
      <Icon size={16} strokeWidth={1.75} aria-hidden />
    </button>
  )
}
