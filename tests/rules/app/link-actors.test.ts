import { readdirSync, readFileSync } from "node:fs"
import { resolve } from "node:path"
import { expect, test } from "vitest"
import { AREAS } from "@/lib/core/events/schema"
import { actorId, type LinkActor, THE_PROGRAM } from "@/lib/kernel/actor"

const LINK: LinkActor = { kind: "standingLink", linkId: "one", name: "县水利局" }

/** Its second argument is the answer of `mayEditVenues`. */
const TOLD_THE_RIGHT = "mayCloseRoom"

const sourcesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => /\.tsx?$/.test(file) && !file.startsWith("generated"))
    .map((file) => `${folder}/${file}`)

test("no policy allows a standing link anything, even with the facts that allow it to others", async () => {
  const rights: [string, (...asked: unknown[]) => boolean][] = []
  for (const file of sourcesIn("lib").filter((each) => each.endsWith("/policy.ts")))
    for (const [name, right] of Object.entries(await import(/* @vite-ignore */ resolve(file))))
      if (name.startsWith("may") && name !== TOLD_THE_RIGHT) rights.push([`${file} ${name}`, right])
  const facts = { areas: AREAS, confidential: true, bookedById: "u", keeperId: "u", createdById: "u", askedById: "u" }
  const allowed = (actor: unknown): string[] =>
    rights.filter(([, may]) => may(actor, Object.assign(["u"], facts), facts)).map(([name]) => name)
  expect(allowed(LINK)).toEqual([])
  expect(allowed(THE_PROGRAM).length).toBeGreaterThan(30)
})

test("the audit log names a standing link by its id", () => {
  expect(actorId(LINK)).toBe("link:one")
})

test("only the holder of a personal link and an invited person act as a participation", () => {
  const making = [...sourcesIn("lib"), ...sourcesIn("app")].filter(
    (file) => !file.startsWith("lib/cli/demo/") && /kind: "delegate",/.test(readFileSync(file, "utf8")),
  )
  expect(making.sort()).toEqual([
    "lib/core/accounts/store/delegates.ts",
    "lib/session/invitations/store/record-reply.ts",
  ])
})
