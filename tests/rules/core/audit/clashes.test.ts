import { expect, test } from "vitest"
import { clashesOf } from "@/lib/core/audit/rules/clashes"
import { withTheirs } from "@/lib/kernel/editing"

const entry = (before, after, more = {}) => ({ action: "x.update", before, after, own: false, ...more })
const phone = entry({ phone: "1" }, { phone: "2" })

test.each([
  ["a stale form puts the old value back", entry({ phone: "2" }, { phone: "1" }), [phone], ["phone 1 2 1"]],
  ["both change one field", entry({ phone: "2" }, { phone: "3" }), [phone], ["phone 1 2 3"]],
  ["both write the same", entry({ phone: "2", post: "" }, { phone: "2", post: "a" }), [phone], []],
  ["another field", entry({ post: "" }, { post: "a" }), [phone], []],
  ["the tab's own earlier save", entry({ phone: "2" }, { phone: "3" }), [{ ...phone, own: true }], []],
  [
    "a value that the user has overwritten before",
    entry({ phone: "3" }, { phone: "4" }),
    [phone, entry({ phone: "2" }, { phone: "3" }, { own: true })],
    [],
  ],
  [
    "the last of two colleagues",
    entry({ phone: "3" }, { phone: "1" }),
    [phone, entry({ phone: "2" }, { phone: "3" })],
    ["phone 2 3 1"],
  ],
  ["a nested field", entry({ a: { b: 2 } }, { a: { b: 1 } }), [entry({ a: { b: 1 } }, { a: { b: 2 } })], ["a.b 1 2 1"]],
  [
    "another hotel of the event",
    entry({ phone: "2" }, { phone: "1", _part: "b" }),
    [entry({ phone: "1" }, { phone: "2", _part: "a" })],
    [],
  ],
  ["what follows from stored records", entry({ phone: "2" }, { phone: "3", _derived: true }), [phone], []],
  ["a new record", entry(null, { phone: "3" }), [phone], []],
  ["a deletion", entry({ phone: "2" }, null), [phone], []],
  [
    "a form that saves more than it lists",
    entry(null, { time: "9", _unlisted: true }),
    [entry(null, { time: "8", _unlisted: true })],
    ["time  8 9", "unlisted"],
  ],
  ["the same, after another kind of entry", entry(null, { _unlisted: true }), [{ ...phone, action: "x.send" }], []],
])("%s", (_, mine, later, expected) => {
  const found = clashesOf(mine, later).map(({ field }) =>
    field ? [field.path, field.was, field.theirs, field.mine].join(" ") : "unlisted",
  )
  expect(found).toEqual(expected)
})

const clash = (name, theirs, mine) => ({ stored: { name, theirs, mine } })

test.each([
  [{ phone: " 1 ", post: "a" }, [clash("phone", "2", "1")], { phone: "2", post: "a" }],
  [
    { id: "p", patch: { rank: 1, near: false } },
    [clash("rank", 2, 1), clash("near", true, false)],
    { id: "p", patch: { rank: 2, near: true } },
  ],
  [{ notes: "1" }, [clash("handbookNotes", "2", "1")], null],
  [{ phone: "3" }, [clash("phone", "2", "1")], null],
  [{ phone: "1" }, [clash("phone", "2", "1"), { stored: null }], null],
])("%j takes the colleague's values only where each has its field", (input, clashes, expected) => {
  expect(withTheirs(input, clashes)).toEqual(expected)
})
