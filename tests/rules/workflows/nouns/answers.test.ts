import { readdirSync, readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { NOUN_FOLDERS } from "@/tests/support/architecture/place"

const read = (file: string): string => readFileSync(file, "utf8")

/** What a module exports when it answers the question of a list. */
const EXPORTS = {
  "after-copy": "afterCopy",
  "after-restore": "afterRestore",
  archive: "archivePart",
  "at-once": "atOnce",
  "before-copy": "beforeCopy",
  calendar: "calendar",
  coverage: "coverage",
  erasure: "erasure",
  handbook: "handbookParts",
  installation: "installation",
  jobs: "jobs",
  "left-work": "leftWork",
  "link-cards": "linkCards",
  "link-guards": "linkGuard",
  "live-links": "liveLinks",
  "meeting-lines": "meetingLines",
  "meeting-state": "stillOpen",
  "on-change": "onChange",
  "person-lines": "lines",
  "personal-copy": "personalCopy",
  reminders: "reminders",
  "row-steps": "rowSteps",
  "schedule-parts": "schedulePart",
  search: "search",
  today: "todayPart",
  turn: "turn",
  "upcoming-work": "upcomingWork",
  waiting: "waiting",
}

const modules = NOUN_FOLDERS.flatMap((folder) => {
  const noun = /name: "([\w-]+)"/.exec(read(`${folder}/noun.ts`))[1]
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => /^(?:queries|store)\b.*\.ts$/.test(file))
    .map((file) => ({ noun, path: `@/${folder}/${file.replace(/\.ts$/, "")}`, text: read(`${folder}/${file}`) }))
})

test("every list of answers is known here", () => {
  expect(readdirSync("lib/workflows/nouns/answers").sort()).toEqual(
    Object.keys(EXPORTS)
      .map((list) => `${list}.ts`)
      .sort(),
  )
})

/** What a list needs to run an entry as an edit of a plan. */
const WRAPPING = ["@/lib/kernel/actor", "@/lib/workflows/editing/store/edit-plan"]

test.each(Object.entries(EXPORTS))("the list %s has every module that exports %s", (list, name) => {
  const exported = new RegExp(`^export (?:const|(?:async )?function) ${name}\\b`, "m")
  const answering = modules.filter(({ text }) => exported.test(text))
  const text = read(`lib/workflows/nouns/answers/${list}.ts`)
  const imported = [...text.matchAll(/^import (?!type).* from "(.+)"$/gm)].map(([, path]) => path)
  expect(imported.filter((path) => !WRAPPING.includes(path)).sort()).toEqual(answering.map(({ path }) => path).sort())
  // Steps are taken back by their area. Every other list is by noun, and stored records rely on those names and their order.
  if (list !== "turn")
    expect([...text.matchAll(/^ {2}"?([\w-]+)/gm)].map(([, key]) => key)).toEqual(answering.map(({ noun }) => noun))
})
