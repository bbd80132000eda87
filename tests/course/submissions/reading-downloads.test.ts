import { describe, expect, test } from 'vitest'
import { readClassTable } from '../../../src/course/submissions/class-table.ts'
import { settleNames } from '../../../src/course/submissions/disputes.ts'
import { settleDownloads } from '../../../src/course/submissions/downloads.ts'
import { assignOwners } from '../../../src/course/submissions/folders.ts'
import { markLinks } from '../../../src/course/submissions/link-text.ts'
import { findPlace } from '../../../src/course/submissions/platforms.ts'
import { linkRosters } from '../../../src/course/submissions/rosters.ts'
import { type Source, type Submission, skipped } from '../../../src/course/submissions/submission.ts'

const ANSWER = { drill: { id: 'a' } }

/** A file with one submission. It is in a folder of submissions if its path starts with `in/`. */
const file = (source: string, submission: Partial<Submission> = ANSWER, text = ''): Source => ({
  source,
  isFile: true,
  folder: source.startsWith('in/') ? 'in' : undefined,
  place: findPlace(source, text),
  submissions: [{ source, name: '', candidates: [], ...submission }],
})

/** A roster, or with `ANSWER` a table of answers. */
const table = (text: string, submission: Partial<Submission> = {}): Source => ({
  source: 'r',
  isFile: true,
  submissions: readClassTable(markLinks(text), [])!.map((row) => ({
    ...row,
    source: `r:${row.line}`,
    candidates: [],
    ...submission,
  })),
})

const moodle = (name: string, id: number): Source => file(`all/${name}_${id}_assignsubmission_file/a`)
const canvas = (login: string, id: number, name = 'a', work: Partial<Submission> = ANSWER): Source =>
  file(`all/${login}_${id}_9101_${name}`, work)
const blackboard = (id: string, statedId?: string): Source =>
  file(`all/${id}_attempt_2026-10-05-10-12-00.txt`, ANSWER, statedId ? `Name: Ann Lee (${statedId})` : '')

describe('a download', () => {
  test.each<[string, readonly string[], string, string]>([
    ['ends at the first underscore', ['Lab_ann_lee', 'Lab_ann_kay'], '', 'ann_lee ann_kay'],
    ['or at the last number that all share', ['A_1_b_2_ann', 'A_1_b_2_bo'], '', 'ann bo'],
    ['but not at one learner’s number', ['A_1_ann', 'A_2_bo'], '', '1_ann 2_bo'],
    ['or after a later word', ['A_1_b_ann', 'A_1_b_bo'], '', 'b_ann b_bo'],
    ['is what three learners share', ['A_b_c_x', 'A_b_c_y', 'A_b_z'], '', 'c_x c_y z'],
    ['ignores another assignment', ['A_b_x', 'A_b_y', 'B_1_z'], '', 'b_x b_y z'],
    ['leaves an ID that ends in an underscore', ['A_1_'], '', '1_'],
    ['is not settled by one listed ID', ['Lab_ann_lee'], 'lee', 'ann_lee'],
    ['leaves the most listed IDs', ['A_b_x', 'A_b_y', 'A_b_z'], 'b_x b_y X Y Z', 'x y z'],
    ['even if it is the shorter one', ['A_b_x', 'A_b_y', 'A_b_z'], 'b_x b_y b_z x y', 'b_x b_y b_z'],
  ])('of Blackboard has a title that %s', (_, written, listed, ids) => {
    const roster = table(['Name,Username', ...listed.split(' ').map((id) => `Ann,${id}`)].join('\n'))
    const settled = settleDownloads([...written.map((id) => blackboard(id)), roster])
    expect(settled.flatMap(({ place }) => place?.id ?? []).join(' ')).toBe(ids)
  })

  test.each([
    ['b_x', 'b_x'],
    ['x', 'x'],
    ['yzx', 'b_x'],
  ])('of Blackboard whose receipt states the ID %s has the ID %s', (statedId, id) => {
    const settled = settleDownloads([blackboard('A_b_x', statedId), blackboard('A_b_x')])
    expect(settled.map(({ place }) => place)).toMatchObject([{ id }, { id, name: 'Ann Lee' }])
  })

  test.each<[string, readonly Source[], number]>([
    ['two tasks of one learner', [canvas('ann', 1), canvas('ann', 1, 'b', { drill: { id: 'b' } })], 2],
    ['two files without answers', [canvas('ann', 1, 'a', {}), canvas('ann', 1, 'b', {})], 2],
    ['two attempts beside another learner', [canvas('ann', 1), canvas('ann', 1, 'b'), canvas('bo', 2)], 3],
    ['two attempts alone', [canvas('ann', 1), canvas('ann', 1, 'b'), table('Name,ID\nBo,2')], 0],
    ['two attempts with a listed ID', [canvas('ann', 1), canvas('ann', 1, 'b'), table('Name,ID\nBo,2\nCy,1')], 2],
    ['two logins with one ID', [canvas('ann', 1), canvas('bo', 1), canvas('cy', 2)], 1],
    ['two attempts in Moodle', [moodle('Ann', 1), moodle('Ann', 1)], 2],
  ])('with %s keeps the places of its own files', (_, sources, count) => {
    expect(settleDownloads(sources).filter(({ place }) => place).length).toBe(count)
  })

  test.each<[string, string, Partial<Submission>, RegExp | undefined]>([
    ['7-8 - Ann - Oct 5, 2026 1012/a', 'index.html', {}, /contents\.$/],
    ['a/b/7-8 - Ann - Oct 5, 2026 1012/a', 'a\\b\\index.html', ANSWER, /comments/],
    ['a/7-8 - Ann - Oct 5, 2026 1012/a', 'b/index.html', ANSWER, undefined],
    ['a/Ann_1_assignsubmission_file/a', 'a/index.html', ANSWER, undefined],
  ])('with %s skips %s if it is the platform’s index', (path, index, work, note) => {
    const [submission] = settleDownloads([file(index, work), file(path)])[0]!.submissions
    expect([submission!.source, submission!.note]).toEqual([index, note && expect.stringMatching(note)])
  })
})

test.each<[string, string, readonly Source[], string, string?]>([
  ['under any heading if a name agrees', 'Name,Nr\nAnn Lee,1\nBo,2\nCy,\nDi,', [canvas('leeann', 1)], '1 2 - -'],
  ['by a part of the spellings', 'Name,Nr\nAn An,1', [moodle('A nAn', 1)], '1'],
  ['not if no name agrees', 'Name,Nr\nAnn,12345', [canvas('red', 12345)], '-'],
  ['unless the heading is the platform’s', 'Name,ID\nAnn,1', [canvas('red', 1)], '1'],
  ['or the teacher’s choice', 'Name,Nr\nAnn,1', [canvas('red', 1)], '1', 'nr'],
  ['not if the name is a classmate’s', 'Name,ID\nAnn Lee,1\nBo,2', [canvas('leeann', 2)], '- -'],
  ['nor if as many agree as disagree', 'Name,ID\nAnn,1\nBo,2', [canvas('ann', 1), canvas('ann', 2)], '- -'],
  ['but if more agree', 'Name,ID\nAnn,1\nBo,2\nCy,3', [canvas('ann', 1), canvas('ann', 2), canvas('cy', 3)], '1 2 3'],
  ['not if two names share a value', 'Name,ID\nAnn,1\nBo,2\nCy,2', [canvas('ann', 1)], '- - -'],
  ['but if one name has it twice', 'Name,ID\nBo,2\nAnn,1\nAnn,1', [canvas('ann', 1)], '2 1 1'],
  ['under the platform’s heading before any other', 'Name,Nr,ID\nAnn,1,1\nBo,2,3', [canvas('ann', 1)], '1 3'],
  ['at the end of Moodle’s cell', 'Name,Identifier\nAnn,Room 2 no 11\nBo,none', [moodle('Ann', 11)], '11 -'],
  ['as Blackboard’s login', 'Name,Nr\nAnn,AL1234', settleDownloads([blackboard('Lab_al1234')]), 'AL1234'],
  ['if that looks like an ID', 'Name,Nr,Mail\nAnn,al,a@a.org', settleDownloads([blackboard('Lab_al')]), '-'],
])('a roster’s IDs are found %s', (_, roster, files, ids, chosen) => {
  const [linked] = linkRosters([table(roster), ...files], chosen ? [chosen] : [])
  expect(linked!.submissions.map(({ accounts }) => (accounts ? accounts[0]!.id : '-')).join(' ')).toBe(ids)
})

describe('a file’s name', () => {
  const WORKSHEET = 'Identifier,Name,Squad\n1,Ann Lee,Red\n2,Bo Kay,Red\n3,Cy Ray,Blue'
  const GRADEBOOK = WORKSHEET.replace('Identifier', 'ID')
  const settle = (...sources: readonly Source[]): Source =>
    settleNames(linkRosters(assignOwners(sources, undefined), []))[0]!

  test.each<[string, readonly Source[], (string | undefined)?, RegExp?]>([
    ['its own row’s', [moodle('Lee Ann', 1), table(WORKSHEET)]],
    ['one of the rows with its ID', [moodle('Ann Lee', 1), table(WORKSHEET), table('Identifier,Name\n1,Di')]],
    ['a part of one such row’s', [moodle('Ann', 1), table(WORKSHEET), table('Identifier,Name\n1,Di')]],
    ['nobody’s, with nobody’s ID', [moodle('Di', 9), table(WORKSHEET)]],
    ['a listed learner’s, with nobody’s ID', [moodle('Ann Lee', 9), table(WORKSHEET)]],
    ['missing', [file('anon_Qx7Tb_1_a'), table('Anonymous ID,Name,Group\nanon_Qx7Tb,Ann,-')]],
    ['unknown to an anonymous roster', [moodle('Ann', 1), table('Identifier,Name\n1,1')]],
    ['unknown to a row that has only a number', [moodle('Ann', 1), table('Identifier,Name\n1,12345')]],
    ['a cell of a table of answers', [moodle('Red', 9), table(WORKSHEET, ANSWER)]],
    ['against an unlinked table of answers', [moodle('Bo Kay', 1), table(WORKSHEET, ANSWER)]],
    [
      'a classmate’s',
      [moodle('Bo Kay', 1), table(WORKSHEET)],
      'r:2 r:3',
      /r:2 gives its ID “1” to “Ann Lee”\..*the file has\.$/,
    ],
    [
      'a stranger’s',
      [moodle('Di', 1), table(WORKSHEET)],
      'r:2',
      /the name “Di”.*the file has\. If it is a team’s.*“Group”\.$/,
    ],
    [
      'a stranger’s, with an ID under another heading',
      [moodle('Di', 1), moodle('Bo Kay', 2), table(WORKSHEET.replace('Identifier', 'Nr'))],
      'r:2',
      /gives its ID/,
    ],
    [
      'a stranger’s, with an ID of another platform',
      [moodle('Di', 1), canvas('leeann', 1), table(GRADEBOOK.replace('ID', 'Nr'))],
    ],
    ['a team’s under another heading', [moodle('Red', 3), table(WORKSHEET)], 'r:2 r:3', /^“Red” is not the name/],
    [
      'such a team’s in Canvas, with nobody’s ID',
      [canvas('red', 9), table(GRADEBOOK)],
      'r:2 r:3',
      /^“red” is not the name/,
    ],
    ['a stranger’s in Canvas', [canvas('di', 1), table(GRADEBOOK)], undefined, /Only that learner/],
    [
      'a stranger’s in Canvas, if the IDs disagree',
      [canvas('di', 1), canvas('leeann', 2), table(GRADEBOOK)],
      'r:2',
      /row of its own/,
    ],
  ])('that is %s has the right owners', (_, sources, rows, warning) => {
    const settled = settle(...sources)
    const { dispute, accounts } = settled.submissions[0]!
    expect([dispute?.rows.map(({ source }) => source).join(' '), accounts!.length]).toEqual([rows, rows ? 0 : 1])
    expect(settled.warning).toEqual(warning && expect.stringMatching(warning))
  })

  test('that is a team’s gives each member the work, with the identity of their row', () => {
    const team = canvas('red', 1)
    const withSkipped = { ...team, submissions: [...team.submissions, skipped(team.submissions[0]!, 'Skipped.')] }
    const rows = ['Ann,a@a.org,Red', 'Bo,b@a.org,red']
    const rosters = [rows, rows.toReversed()].map((each) =>
      table(['Name,Email,Group', ...each, 'Cy,c@a.org,'].join('\n')),
    )
    const shared = { team: ['Ann', 'Bo'], details: 'Group: red', login: undefined, key: '', accounts: [] }
    expect(settle(withSkipped, ...rosters).submissions).toMatchObject([
      { ...shared, name: 'Ann', id: 'a@a.org', variant: 'line 2' },
      { ...shared, name: 'Bo', id: 'b@a.org', variant: 'line 3' },
      { isSkipped: true },
    ])
  })
})

describe('a folder', () => {
  const OTHER = { drill: { id: 'b' } }
  const other = file('in/z')

  test.each<[string, readonly Source[], string, string?]>([
    ['with one file is a learner', [file('in/ann/a.txt')], 'ann'],
    ['with two files and no neighbour is a wrapper', [file('in/all/a.b.txt'), file('in/all/c', OTHER)], 'a.b c'],
    ['loses only a final “.zip”', [file('in/a.zip.1/a'), file('in/b.ZIP/a')], 'a.zip.1 b'],
    ['takes the one name in its files', [file('in/x/a'), file('in/x/b', { name: 'Ann' }), other], 'Ann Ann z'],
    [
      'has several learners if it has two names',
      [file('in/x/a', { name: 'Ann' }), file('in/x/b', { name: 'Bo' }), file('in/x/c'), other],
      'Ann Bo c z',
    ],
    [
      'but one if they differ only in case',
      [file('in/x/a', { name: 'Ann' }), file('in/x/b', { name: 'ANN' }), other],
      'Ann Ann z',
    ],
    ['has several if it holds a class list', [file('in/x/a', { variant: 'line 1' }), file('in/x/b'), other], '- b z'],
    ['has one if it has one subfolder', [file('in/x/y/a'), file('in/x/b', OTHER), other], 'x x z'],
    [
      'gives no name to a file that cannot be read',
      [file('in/a', { isUnreadable: true }), file('in/b', { isUnreadable: true, name: 'Bo' })],
      '- Bo',
    ],
    ['or to one that is skipped', [file('in/x/a', { isSkipped: true }), file('in/x/b'), other], '- x z'],
    ['is a learner on request, if it has a file', [file('in/x/a'), file('in/x/y/b')], 'x x', 'folder'],
    ['but not if it is alone and has only folders', [file('in/x/y/a')], 'y', 'folder'],
    ['leaves files outside it alone', [file('a'), file('in/b')], '- b'],
    [
      'leaves a platform’s files their names',
      [file('in/Ann_1_assignsubmission_file/a', { name: 'Bo' }), file('in/anon_Qx7Tb_1_a')],
      'Ann anon_Qx7Tb',
    ],
  ])('%s', (_, sources, names, unit) => {
    expect(
      assignOwners(sources, unit)
        .map(({ submissions }) => submissions[0]!.name || '-')
        .join(' '),
    ).toBe(names)
  })

  test.each([
    [file('in/x/a', { name: 'Ann' }), { scope: 'in/x', variant: 'in/x/a' }],
    [file('in/x/a'), { scope: 'files', variant: 'in/x/a' }],
    [moodle('Ann', 1), { scope: 'all', variant: '1' }],
  ])('keeps namesakes apart within a scope (%#)', (source, owner) => {
    expect(assignOwners([source], 'file')[0]!.submissions).toMatchObject([owner])
  })

  test.each([
    ['', undefined],
    ['Ann', undefined],
    ['Ann (late)', undefined],
    ['Annie', 'Name in the file: Annie'],
  ])('of Ann with the name “%s” in a file has the details %s', (name, details) => {
    const [owned] = assignOwners([file('Ann_1_assignsubmission_file/a', { name })], undefined)
    expect(owned!.submissions[0]!.details).toBe(details)
  })

  test.each([
    [undefined, [undefined, true, undefined]],
    ['folder', [undefined, undefined, undefined]],
  ])('that is a guess may hold another learner’s file without a link (%s)', (unit, flags) => {
    const owned = assignOwners([file('in/x/a'), file('in/x/b', {}), file('in/y/a', {})], unit)
    expect(owned.map(({ submissions }) => submissions[0]!.isUnreadable)).toEqual(flags)
  })
})
