import path from "node:path"
import { type Node, parseSync, Visitor } from "oxc-parser"
import { expect, it } from "vitest"
import { readSources } from "@/tests/support/architecture/scan"

/** Fields, and groups of fields, that can hold text which their form cannot use. */
const CAN_BE_INVALID = /<\w*(DayField|TimeField|Picker|Fields)\b|type="(number|email|url)"/
/** The attributes with which `Button` is guarded, or states that it needs no guard. */
const DECIDED = /\s(submits|busy=|tone="(primary|danger)")/

/** The lines of the buttons that run an action beside such a field, and that the field would not stop. */
function unguardedButtons(file: string, source: string): number[] {
  if (!CAN_BE_INVALID.test(source)) return []
  const textOf = ({ start, end }: Node): string => source.slice(start, end)
  const declared = new Map<string, string>()
  const unguarded: { start: number; handler: string }[] = []
  new Visitor({
    VariableDeclarator({ id, init }) {
      if (init) declared.set(textOf(id), textOf(init))
    },
    FunctionDeclaration(node) {
      if (node.id) declared.set(node.id.name, textOf(node))
    },
    JSXOpeningElement(element) {
      const name = textOf(element.name)
      const attributes = element.attributes.map(textOf)
      const handler = attributes.find((attribute) => attribute.startsWith("onClick="))
      const others = ` ${attributes.filter((attribute) => attribute !== handler).join(" ")}`
      const isGuarded = name === "Button" ? DECIDED.test(others) : others.includes(" data-submits")
      if (handler && /^(Button|ThumbButton|button)$/.test(name) && !isGuarded)
        unguarded.push({ start: element.start, handler })
    },
  }).visit(parseSync(file, source).program)
  const runsAction = (handler: string): boolean =>
    [handler, ...(handler.match(/\w+/g) ?? []).map((word) => declared.get(word) ?? "")].some((code) =>
      /\brun\(|\w+Action\(\{/.test(code),
    )
  return unguarded
    .filter(({ handler }) => runsAction(handler))
    .map(({ start }) => source.slice(0, start).split("\n").length)
}

/** A form that asks for a proposal, and a button that adopts the one that was `seen`, with nothing that ties them. */
const hasLoosePreview = (source: string): boolean =>
  /<(form|PreviewForm)\b/.test(source) &&
  /\sinput=\{\{[^}]*\bseen\b/.test(source) &&
  !["<PreviewScope>", "<PreviewForm", "<CurrentPreview"].every((part) => source.includes(part))

it.each([
  ["<Button onClick={() => run({ day })} />", [1]],
  ["<button onClick={() => saving.run({ day })} />", [1]],
  ["<button busy={busy} onClick={save} />", [1]],
  ["<Button onClick={() => saveAction({ day })} />", [1]],
  ["<Button onClick={() => void save()} />", [1]],
  ["<Button busy={busy} onClick={save} />", []],
  ['<Button tone="primary" onClick={save} />', []],
  ["<Button submits={false} onClick={save} />", []],
  ["<button data-submits onClick={save} />", []],
  ["<Button onClick={close} />", []],
])("beside a date field, %s has the unguarded lines %j", (button, lines) => {
  const source = `const form = <><DayField />${button}</>\nconst save = () => run({ day })`
  expect(unguardedButtons("form.tsx", source)).toEqual(lines)
})

const sources = [...readSources(path.resolve(import.meta.dirname, "../../.."), ["app", "components"])]

it("an invalid field stops every button that runs an action beside it", () => {
  expect(sources.filter(([, source]) => CAN_BE_INVALID.test(source)).length).toBeGreaterThan(100)
  expect(sources.flatMap(([file, source]) => unguardedButtons(file, source).map((line) => `${file}:${line}`))).toEqual(
    [],
  )
})

it("a page that has a form and adopts a proposal ties the proposal to the form", () => {
  expect(hasLoosePreview("<form /><ActionButton input={{ ...wish, seen }} />")).toBe(true)
  expect(sources.filter(([, source]) => hasLoosePreview(source)).map(([file]) => file)).toEqual([])
})
