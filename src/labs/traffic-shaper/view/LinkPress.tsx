import { Press } from '../../../view/touch/Press.tsx'

/** Halves or restores the link's speed. */
export const LinkPress = ({ isSlow, quiet = false }: { readonly isSlow: boolean; readonly quiet?: boolean }) => (
  <Press name="Link" param="halfSpeed" value={!isSlow} label={isSlow ? 'Restore' : 'Slow down'} quiet={quiet} />
)
