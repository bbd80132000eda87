import type { GlossaryTerm } from './glossary-terms.ts'

/** A symbol in the pictures of some labs, and the selector of its elements. */
type PictureSymbol = GlossaryTerm & { readonly selector: string }

const symbols: readonly PictureSymbol[] = [
  {
    term: 'Scissors',
    selector: '.scene-handle',
    text: 'Cuts this network link, so that its messages are lost.',
    labs: ['distributed-lock', 'split-brain', 'hierarchical-control', 'push-or-pull'],
  },
  {
    term: 'Heart',
    selector: '.lucide-heart',
    text: 'A heartbeat, with which the holder renews its lock before it expires.',
    labs: ['distributed-lock'],
  },
  {
    term: 'Heart',
    selector: '.lucide-heart',
    text: 'A heartbeat, which tells a follower that its leader is alive.',
    labs: ['split-brain'],
  },
  {
    term: 'Heart',
    selector: '.lucide-heart',
    text: 'A probe, which tests whether its receiver still responds.',
    labs: ['health-checks', 'gossip'],
  },
  {
    term: 'Shield and ≥',
    selector: '.lock-gate .scene-chip',
    text: 'Fencing: the storage accepts only writes whose token is at least this number.',
    labs: ['distributed-lock'],
  },
  {
    term: 'Pencil',
    selector: '.lucide-pencil',
    text: 'A write: a request that changes the stored data.',
    labs: ['distributed-lock', 'split-brain'],
  },
  {
    term: 'Padlock',
    selector: '.lucide-lock, .lucide-lock-open',
    text: 'The lock. The ring around it shows the time left until it expires.',
    labs: ['distributed-lock'],
  },
  { term: 'Envelope', selector: '.lucide-mail', text: 'A message that carries the rumor.', labs: ['gossip'] },
]

export const listSymbols = (lab: string): readonly PictureSymbol[] => symbols.filter(({ labs }) => labs.includes(lab))
