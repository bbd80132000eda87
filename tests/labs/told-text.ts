import { askBeats, openLink, playForBeats } from '../explain/ask-beats.ts'

/** Returns the titles and texts of a link's beats, and then its caption, without emphasis. */
export async function readToldText(link: string): Promise<string> {
  const { lab, scenario, time } = await openLink(link)
  const session = await playForBeats(lab, scenario, time)
  const beats = askBeats(session).beats.flatMap(({ text, title }) => [title, text])
  return [...beats, session.handle({ id: 0, kind: 'inspect' }).caption.text].join(' ').replaceAll('**', '')
}
