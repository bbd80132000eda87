interface Shortcut {
  readonly keys: readonly string[]
  readonly description: string
}

/** The global shortcuts, as listed in Help. */
export const shortcuts: readonly Shortcut[] = [
  { keys: ['Space'], description: 'Play or pause' },
  { keys: ['Esc'], description: 'Continue from a stop of the guide' },
  { keys: ['.'], description: 'Step one event' },
  { keys: ['Shift', '.'], description: 'Step to the next transition' },
  { keys: [','], description: 'Step one event back' },
  { keys: ['Shift', ','], description: 'Step to the previous transition' },
  { keys: ['Home'], description: 'Go to the start' },
  { keys: ['End'], description: 'Go to the end of the run so far' },
  { keys: ['['], description: 'Slower' },
  { keys: [']'], description: 'Faster' },
  { keys: ['R'], description: 'Restart the run' },
  { keys: ['V'], description: 'Collapse or expand the side columns' },
  { keys: ['B'], description: 'Toggle a breakpoint on the focused or pinned transition' },
  { keys: ['N'], description: 'Add a bookmark to your notes' },
  { keys: ['0'], description: 'Go to the skip links' },
  { keys: ['?'], description: 'Open Help' },
]
