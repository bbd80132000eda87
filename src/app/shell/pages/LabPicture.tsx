/** `npm run regenerate` takes these pictures of each lab's Play. */
const urls = import.meta.glob<string>('./gallery/*.webp', { eager: true, query: '?no-inline', import: 'default' })

/** A lab's picture in both themes. The browser loads only the one that the theme shows, once it is near the window. */
export default function LabPicture({ id }: { readonly id: string }) {
  return ['light', 'dark'].map((theme) => {
    const url = urls[`./gallery/${id}.${theme}.webp`]
    return url && <img key={theme} className={theme} src={url} alt="" loading="lazy" decoding="async" />
  })
}
