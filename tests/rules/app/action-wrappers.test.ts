import path from "node:path"
import { type Node, parseSync, Visitor } from "oxc-parser"
import { expect, it } from "vitest"
import { readSources } from "@/tests/support/architecture/scan"

/** The lines of the functions that are handed to `useAction`, or to a form as its `action`, and do not pass on `editing`. */
function droppingIn(file: string, source: string): number[] {
  const declared = new Map<string, Node>()
  const handed: Node[] = []
  const textOf = ({ start, end }: Node): string => source.slice(start, end)
  new Visitor({
    VariableDeclarator({ id, init }) {
      if (init) declared.set(textOf(id), init)
    },
    FunctionDeclaration(node) {
      if (node.id) declared.set(node.id.name, node)
    },
    CallExpression({ callee, arguments: [action, options] }) {
      const previews = options !== undefined && textOf(options).includes("previews: true")
      if (textOf(callee) === "useAction" && action && !previews) handed.push(action)
    },
    JSXOpeningElement({ name: element, attributes }) {
      // The `action` of a plain form is React's own, and the importer hands `preview` and `confirm` a file.
      if (["form", "Importer"].includes(textOf(element))) return
      for (const attribute of attributes) {
        if (attribute.type !== "JSXAttribute" || attribute.value?.type !== "JSXExpressionContainer") continue
        const { expression } = attribute.value
        if (textOf(attribute.name) === "action" || /^[^{]*=>[^{]*\w+Action\(/.test(textOf(expression)))
          handed.push(expression)
      }
    },
  }).visit(parseSync(file, source).program)

  const drops = (node: Node | undefined): boolean => {
    if (node?.type === "Identifier") return drops(declared.get(node.name))
    if (node?.type === "ConditionalExpression") return drops(node.consequent) || drops(node.alternate)
    if (node?.type === "CallExpression") return textOf(node.callee) === "useCallback" && drops(node.arguments[0])
    if (!node || !("params" in node) || !("body" in node) || !node.body) return false
    return !/,\s+editing,?\s*\)/.test(textOf(node.body))
  }
  return handed.filter(drops).map(({ start }) => source.slice(0, start).split("\n").length)
}

it.each([
  ["useAction((input) => saveAction({ id, ...input }))", [1]],
  ["useAction((input, editing) => saveAction({ id, ...input }))", [1]],
  ["const save = async (input) => actions.save(input)\nuseAction(save)", [2]],
  ["function save(input) { return actions.save(input) }\nconst form = <ActionForm action={save} />", [2]],
  ["const form = <PersonForm save={(input) => saveAction(input)} />", [1]],
  ["useAction(id ? (input) => saveAction(input) : addAction)", [1]],
  ["useAction((input, editing) => saveAction({ id, ...input }, editing))", []],
  ["useAction((input) => previewAction(input), { previews: true })", []],
  ["useAction(saveAction)", []],
])("in %s, the lines %j drop what a form knows of its revision", (source, lines) => {
  expect(droppingIn("form.tsx", source)).toEqual(lines)
})

/** An import is held to the digest of its preview instead. */
const IMPORT = "components/core/imports/use-importer.ts"

it("every function around a server action passes on its second argument", () => {
  const sources = [...readSources(path.resolve(import.meta.dirname, "../../.."), ["app", "components"])]
  expect(sources.filter(([, source]) => source.includes("useAction(")).length).toBeGreaterThan(50)
  const forms = sources.filter(([file]) => file !== IMPORT)
  expect(forms.flatMap(([file, source]) => droppingIn(file, source).map((line) => `${file}:${line}`))).toEqual([])
})
