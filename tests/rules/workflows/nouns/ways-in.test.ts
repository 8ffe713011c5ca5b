import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Module, modulesOf, readSources } from "@/tests/support/architecture/scan"

/** Callers of a store that writes an absence, which need not ask the nouns, each with its reason. */
const NOT_FOLLOWED: Readonly<Record<string, string>> = {
  "lib/workflows/late-change/store/confirm.ts confirmChange": "the desk asks the nouns itself, with the user's choices",
  "lib/core/leave/queries/waiting.ts waiting": "it only makes the button, which settleWaitingAction presses",
  "lib/logistics/visits/store/people.ts": "a visit refits its own cars and rooms",
  "lib/workflows/start/store/people.ts": "it names heads of delegations, and moves nobody to another",
  "lib/workflows/api/store/areas/": "every operation is run by answerCall",
  "lib/workflows/jobs/store.ts startJobs": "instrumentation.ts starts it",
  "lib/workflows/undo/queries/list.ts": "it only asks whose steps a user reaches",
  "lib/workflows/undo/queries/imports.ts": "it only asks whose steps a user reaches",
  "lib/cli/demo/": "the demo leaves things for its visitor to settle",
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

/** The declarations that lead to a report of an absence, are called by nothing else, and have nobody listening. */
function unfollowedWays(sources: ReadonlyMap<string, string>, exempt = Object.keys(NOT_FOLLOWED)): string[] {
  const all = modulesOf(sources).flatMap(declarationsOf)
  const open = all.filter(
    ({ key, text }) => !text.includes("followingAbsences(") && !exempt.some((start) => key.startsWith(start)),
  )
  const callers = groupedBy(
    open.flatMap(({ key, uses }) => uses.map((used) => ({ key, used }))),
    ({ used }) => used,
  )
  const reaching = new Set(["lib/core/contracts/absences.ts absenceListener"])
  for (const key of reaching)
    if (!key.startsWith("app/") || !key.includes("actions.ts "))
      for (const caller of callers.get(key) ?? []) reaching.add(caller.key)
  const called = new Set(all.flatMap(({ key, uses }) => uses.filter((used) => used !== key)))
  return [...reaching].filter((key) => /^app\/.*actions\.ts /.test(key) || !called.has(key)).sort()
}

const sources = readSources(".", ["app", "lib"])

test("every way to a store that begins or ends an absence lets the nouns answer", () => {
  expect(unfollowedWays(sources)).toEqual([])
})

test("a new action that forgets it is named", () => {
  const action = `import { deleteParticipants } from "@/lib/core/people/store/remove"
export const dropAction = formAction("people.delete", input, deleteParticipants)`
  expect(unfollowedWays(new Map(sources).set("app/new/actions.ts", action))).toEqual(["app/new/actions.ts dropAction"])
})

test("the operations of the API, the buttons of Today and the jobs are run with the nouns listening", () => {
  expect(readFileSync("instrumentation.ts", "utf8")).toContain("followingAbsences(startJobs)")
  expect(sources.get("app/(office)/today/actions.ts")).toContain("followingAbsences(settleWaiting)")
  expect(sources.get("lib/workflows/api/store/serve.ts")).toContain("followingAbsences(ready.run)")
})

test("answers about coming are written, and people taken off a list, only by the stores that report it", () => {
  const writing = /\.presence\.(?:create|update|upsert|delete)|participation\.delete|removeRows\(tx, "Participation"/
  expect(
    [...sources]
      .filter(([, source]) => writing.test(source))
      .map(([file]) => file)
      .sort(),
  ).toEqual([
    "lib/core/leave/store/decide.ts",
    // It only moves moments of the past.
    "lib/core/leave/store/periods.ts",
    "lib/core/people/store/remove.ts",
    // A substitute goes with the end of the leave, which is reported.
    "lib/core/people/store/substitute.ts",
    // The entry of somebody who only owned tasks, and attended nothing.
    "lib/core/people/store/task-entry.ts",
    // The desk's.
    // It only dates back the end of leave that has ended.
    "lib/core/presence/store/meeting-state.ts",
    "lib/core/presence/store/record.ts",
    "lib/core/presence/store/say.ts",
    // It stores leave that events have read until then, and ends it through say.ts.
    "lib/schedule/bookings/store/time-away.ts",
    // A delegation's word, which approves nothing.
    "lib/session/unit-receipts/store/agents.ts",
    "lib/workflows/late-change/store/write-people.ts",
    // It refuses a holder with approved leave, so no absence ends.
    "lib/workflows/placeholders/store/hand-over.ts",
    // Erasure keeps nothing to give back.
    "lib/workflows/privacy/store/erase.ts",
  ])
})
