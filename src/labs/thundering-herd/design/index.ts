import type { ProjectOptions } from '../../../design/code/project.ts'
import type { HerdParams } from '../params.ts'

/** The class takes the place of coalescing and early refresh. Readers that it holds back poll. */
export const projectOptions: ProjectOptions<HerdParams> = {
  needs: {
    profile: 'own',
    scope: 'none',
    early: 'never',
    cacheIn: 'shared',
    followers: 'polling',
    poll: 50,
    followerPatience: 0,
  },
  replacedSettings: ['background', 'refreshPause'],
  parts: {
    'read.queries': {
      message: 'Your code lets read {read} refresh the value',
      description: 'read() returned "refresh".',
    },
    'read.waits': { message: 'Your code makes read {read} wait', description: 'read() returned "wait".' },
    'read.getsOld': {
      message: 'Your code serves the stale value to read {read}',
      description: 'read() returned "serve".',
    },
    'read.early': { description: 'The value is fresh, but your code did not serve it.' },
  },
}
