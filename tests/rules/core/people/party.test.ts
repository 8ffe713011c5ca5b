import { expect, test } from "vitest"
import { GUEST_HEADING, readGuests, readParty } from "@/lib/core/people/rules/import/party"

test.each([
  ["Cy and Di Marsh", ["Cy Marsh", "Di Marsh"]],
  ["Mr and Mrs Rook", ["Mr Rook", "Mrs Rook"]],
  ["Mr & Mrs John Rook", ["Mr John Rook", "Mrs Rook"]],
  ["Ann Lee & Bob Ray", ["Ann Lee", "Bob Ray"]],
  ["Dr Ann and Mr Bob Lee", ["Dr Ann Lee", "Mr Bob Lee"]],
  ["Piet and Els van der Berg", ["Piet van der Berg", "Els van der Berg"]],
  ["Ada Quill +1", ["Ada Quill", ""]],
  ["Ada Quill (+2)", ["Ada Quill", "", ""]],
  ["Ada Quill and guest", ["Ada Quill", ""]],
  ["Smith and Sons", null],
  ["Sandy Anderson", null],
])("%s is the party %j", (written, people) => {
  const party = readParty(written)
  expect(party && [party.name, ...party.guests]).toEqual(people)
})

test.each([
  ["Tom Quill", ["Tom Quill"]],
  ["Tom Quill; +1", ["Tom Quill", ""]],
  ["Yes", [""]],
  ["2", ["", ""]],
  ["TBC", [""]],
  ["No", []],
  ["0", []],
  ["n/a", []],
])("the cell %s names the guests %j", (cell, guests) => {
  expect(readGuests(cell)).toEqual(guests)
})

test.each([
  ["Plus one", true],
  ["Partner", true],
  ["Name of your dinner guest (plus-one)", true],
  ["Will you bring a guest?", true],
  ["Guest of", false],
  ["Guest type", false],
  ["Plus one dietary needs", false],
  ["Partner organisation", false],
])("the column %s names guests: %s", (heading, names) => {
  expect(GUEST_HEADING.test(heading)).toBe(names)
})
