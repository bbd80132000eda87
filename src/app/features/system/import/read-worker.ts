import { type ReadRequest, type ReadResponse, readInput } from './read-input.ts'

const send = (response: ReadResponse): void => postMessage(response)

addEventListener('message', ({ data }: MessageEvent<ReadRequest>) => {
  readInput(data, (progress) => send({ progress })).then(
    (read) => send({ read }),
    () => send({ read: { failed: 'The importer could not run. Check your connection and reload.' } }),
  )
})
