import { expect, test } from "vitest"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Module, modulesOf, readSources } from "@/tests/support/architecture/scan"

/** Every write to a plan begins with one of these. */
const OPENINGS = [
  "lib/core/events/store/draft.ts openDraft",
  "lib/core/events/store/draft.ts raiseDraft",
  "lib/core/directory/store/deaths.ts raiseDrafts",
  "lib/core/presence/store/say.ts lockPresence",
]

/** What reaches such a write without `editPlan`, each with its reason. */
const EXEMPT: Readonly<Record<string, string>> = {
  "lib/workflows/editing/": "these are the consequences",
  "lib/workflows/publishing/store/publish.ts publish$": "it runs the handlers that wait for publication",
  "lib/workflows/review/store/prepare.ts prepareVersion": "it runs those that need the user's decisions",
  "lib/workflows/publishing/queries/responders.ts": "handlers are run by the writers above",
  "lib/workflows/event-file/store/import.ts": "it fills a new event, for which nobody holds anything",
  "lib/core/leave/queries/waiting.ts waiting": "it only makes the button, which settleWaitingAction presses",
  "lib/workflows/lessons/store/waiting.ts waiting": "it only makes the button, which settleWaitingAction presses",
  "lib/workflows/small-meetings/store/series-waiting.ts": "it only makes the button, which settleWaitingAction presses",
  "app/(office)/events/[eventId]/coverage/page.tsx": "it only reads which gaps can be filled",
  "lib/core/notices/store/tell-persons.ts tellPersons": "it adds its readers to the office's list, which has no plan",
  "lib/veterans/store/wishes.ts": "its tasks are the office's",
  "lib/logistics/visits/store/people.ts": "a visit refits its own cars and rooms",
  "lib/workflows/privacy/store/erase.ts": "erasure keeps nothing to give back",
  "lib/workflows/api/store/areas/": "every operation is run by answerCall",
  "lib/workflows/undo/queries/list.ts": "it only asks whose steps a user reaches",
  "lib/workflows/undo/queries/imports.ts": "it only asks whose steps a user reaches",
  "lib/cli/": "the demo leaves things for its visitor to settle, and a repair moves no meeting for its people",
}

type Declaration = { readonly key: string; readonly text: string; readonly uses: readonly string[] }

/** What a module declares at its top, each with the declarations that it names. */
function declarationsOf({ file, source, imports }: Module): Declaration[] {
  const code = source.replace(/^[ \t]*\/\*[\s\S]*?\*\//gm, "").replace(/^[ \t]*\/\/.*$/gm, "")
  const pieces = code
    .split(/^(?=(?:export )?(?:default )?(?:const|(?:async )?function|type) )/m)
    .map((text) => ({ text, name: /^(?:export )?(?:default )?(?:const|(?:async )?function) (\w+)/.exec(text)?.[1] }))
    .filter(({ name }) => name !== undefined)
  const known = new Map(pieces.map(({ name }) => [name, `${file} ${name}`]))
  for (const { target, names } of imports)
    for (const [, name, alias] of names.matchAll(/(\w+)(?: as (\w+))?/g)) known.set(alias ?? name, `${target} ${name}`)
  return pieces.map(({ name, text }) => ({
    key: `${file} ${name}`,
    text,
    uses: [...new Set(text.match(/(?<![\w"]|[^.]\.)\w+/g))]
      .filter((word) => known.has(word))
      .map((word) => known.get(word)),
  }))
}

/** The actions, routes and other entries that reach a write to a plan without `editPlan`. Another process needs its own. */
function otherWriters(sources: ReadonlyMap<string, string>): string[] {
  const all = modulesOf(sources).flatMap(declarationsOf)
  const isExempt = (key: string): boolean => Object.keys(EXEMPT).some((start) => `${key}$`.startsWith(start))
  const open = all.filter(({ key, text }) => !/\beditPlan(As)?\(/.test(text) && !isExempt(key))
  const callers = groupedBy(
    open.flatMap(({ key, uses }) => uses.map((used) => ({ key, used }))),
    ({ used }) => used,
  )
  const runAside = new Set(all.filter(({ text }) => text.includes("runAside(")).map(({ key }) => key))
  const isEntry = (key: string): boolean => /^app\/.*actions\.ts \w+Action$/.test(key) || runAside.has(key)
  const reaching = new Set(OPENINGS)
  for (const key of reaching) if (!isEntry(key)) for (const caller of callers.get(key) ?? []) reaching.add(caller.key)
  const called = new Set(all.flatMap(({ key, uses }) => uses.filter((used) => used !== key)))
  return [...reaching].filter((key) => isEntry(key) || !called.has(key)).sort()
}

const sources = readSources(".", ["app", "lib"])

test("every action, route and job changes a plan through editPlan", () => {
  expect(otherWriters(sources)).toEqual([])
})

test.each([
  ["dropAction", 'export const dropAction = formAction("people.delete", input, deleteParticipants)'],
  [
    "drop",
    'const drop = runAside("…", { deleteParticipants })\nexport const dropAction = formAction("…", input, editPlan(drop))',
  ],
])("another writer is named: %s", (name, code) => {
  const action = `import { deleteParticipants } from "@/lib/core/people/store/remove"\n${code}`
  expect(otherWriters(new Map(sources).set("app/new/actions.ts", action))).toEqual([`app/new/actions.ts ${name}`])
})

test("the operations of the API and the buttons of Today are run by editPlan", () => {
  expect(sources.get("app/(office)/today/actions.ts")).toContain("editPlan(settleWaiting)")
  expect(sources.get("lib/workflows/api/store/serve.ts")).toContain("editPlanAs(call.actor, () => ready.run(call)")
})
