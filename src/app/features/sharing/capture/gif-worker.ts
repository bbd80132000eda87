import { encodeGif, type Film } from './gif.ts'

// Encoding takes seconds, so it runs where it does not block the page and can be cancelled.
addEventListener('message', ({ data }: MessageEvent<Film>) => postMessage(encodeGif(data)))
