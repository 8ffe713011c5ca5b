import fc from "fast-check"
import { expect, test } from "vitest"
import { Writer } from "@/app/(office)/meetings/[meetingId]/minutes/_editor/writer"
import { withChanges } from "@/lib/follow-up/minutes/rules/merge"
import type { Block, TextSave } from "@/lib/follow-up/minutes/schema/text"

type Line = "up" | "down" | "answerLost" | "signedOut" | "refusing"

/** One item on a server that merges as the store does. */
function server() {
  const part = { id: "item", revision: 0, blocks: [] as Block[] }
  const taken = new Set<string>()
  const take = (saves: readonly TextSave[]): void => {
    for (const { nonce, changes } of saves.filter((save) => !taken.has(save.nonce))) {
      taken.add(nonce)
      Object.assign(part, { revision: part.revision + 1, blocks: withChanges(part.blocks, changes) })
    }
  }
  return { part, take }
}

/** A browser whose page can be closed and opened again. */
function device(host: ReturnType<typeof server>) {
  const own = {
    line: "up" as Line,
    composing: false,
    blocks: [] as Block[],
    kept: [] as TextSave[],
    writer: null as unknown as Writer,
  }
  const post = async ({ saves }: { saves: TextSave[] }) => {
    if (own.line === "down") throw new Error("no network")
    if (own.line === "signedOut") return { status: 401, value: null }
    if (own.line === "refusing") return { status: 200, value: { ok: false, refusal: { code: "minutes_issued" } } }
    host.take(saves)
    if (own.line === "answerLost") throw new Error("no answer")
    return { status: 200, value: { ok: true, value: { outline: 0, parts: [{ ...host.part }] } } }
  }
  const open = (): void => {
    const keep = (saves: readonly TextSave[]) => Boolean(Object.assign(own, { kept: [...saves] }))
    own.writer = new Writer(post, { take: () => own.kept, keep }, () => undefined)
    own.writer.attach("item", { ...host.part }, (blocks) => {
      own.blocks = [...blocks]
      const show = (next: readonly Block[]): void => {
        expect(own.composing).toBe(false)
        own.blocks = [...next]
      }
      return { read: () => own.blocks, show, isBusy: () => own.composing }
    })
  }
  const type = (id: string, sign: string): void => {
    const known = own.blocks.some((block) => block.id === id)
    own.blocks = known
      ? own.blocks.map((block) => (block.id === id ? { ...block, text: block.text + sign } : block))
      : [...own.blocks, { id, kind: "text", text: sign }]
    own.writer.typed()
  }
  open()
  return Object.assign(own, { open, type })
}

const step = fc.record({
  who: fc.nat(1),
  does: fc.constantFrom("type", "type", "type", "sync", "sync", "reload", "compose"),
  line: fc.constantFrom<Line>("up", "up", "down", "answerLost", "signedOut"),
  paragraph: fc.nat(2),
})

test("whatever the network does, two writers end with one text that has every character once", async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(step, { minLength: 10, maxLength: 40 }), async (steps) => {
      const host = server()
      const devices = [device(host), device(host)] as const
      const typed: string[] = []
      for (const { who, does, line, paragraph } of steps) {
        const own = devices[who ? 1 : 0]
        own.line = line
        if (does === "type") {
          typed.push(String.fromCodePoint(0x4e00 + typed.length))
          own.type(`${who}-${paragraph}`, typed.at(-1) ?? "")
        }
        if (does === "sync") await own.writer.sync()
        if (does === "reload") own.open()
        if (does === "compose") own.composing = !own.composing
      }
      for (const own of [...devices, ...devices, ...devices])
        await Object.assign(own, { line: "up", composing: false }).writer.sync()
      expect([...host.part.blocks.map(({ text }) => text).join("")].sort()).toEqual(typed)
      for (const own of devices)
        expect([own.blocks, own.kept, own.writer.state.unsaved]).toEqual([host.part.blocks, [], false])
    }),
    { seed: 3, numRuns: 300, endOnFailure: true },
  )
})

test("the queue stays short without a network, and refused typing can be copied or given up", async () => {
  const own = device(server())
  own.line = "down"
  for (const sign of "会议决定修路") {
    own.type("a", sign)
    await own.writer.sync()
  }
  expect([own.kept.length, own.writer.state.trouble]).toEqual([2, "offline"])
  own.line = "refusing"
  await own.writer.sync()
  expect([own.writer.state.trouble, own.writer.unsavedTexts()]).toEqual([{ code: "minutes_issued" }, ["会议决定修路"]])
  own.writer.discard()
  expect([own.blocks, own.kept]).toEqual([[], []])
})
