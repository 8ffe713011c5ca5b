import { type Node, Schema } from "prosemirror-model"
import type { EditorState, Transaction } from "prosemirror-state"
import { newNonce } from "@/components/ui/live/nonce"
import { changesBetween, editBetween } from "@/lib/follow-up/minutes/rules/merge"
import { BLOCK_KINDS, type Block, type BlockKind } from "@/lib/follow-up/minutes/schema/text"
import { storable } from "@/lib/kernel/storable"
import { BLOCK_LOOKS } from "./looks"

const kindNamed = (name: unknown): BlockKind => BLOCK_KINDS.find((kind) => kind === name) ?? "text"
export const kindOf = (node: Node): BlockKind => kindNamed(node.attrs.kind)

/** Paragraphs of plain text, as an official paper has them. `labels`: what stands before those of a kind. */
export const schemaWith = (labels: Readonly<Record<BlockKind, string>>): Schema =>
  new Schema({
    nodes: {
      doc: { content: "paragraph+" },
      paragraph: {
        content: "text*",
        attrs: { id: { default: "" }, kind: { default: "text" } },
        parseDOM: [
          {
            tag: "p",
            getAttrs: ({ dataset }) => ({
              id: /^[\w-]{1,40}$/.test(dataset.block ?? "") ? dataset.block : "",
              kind: kindNamed(dataset.kind),
            }),
          },
        ],
        toDOM: (node) => {
          const kind = kindOf(node)
          const label = kind === "text" ? {} : { "data-label": labels[kind] }
          return ["p", { class: BLOCK_LOOKS[kind], "data-block": node.attrs.id, "data-kind": kind, ...label }, 0]
        },
      },
      text: {},
    },
  })

const nodeOf = (schema: Schema, { id, kind, text }: Block): Node =>
  schema.node("paragraph", { id, kind }, text ? schema.text(text) : [])

export const documentOf = (schema: Schema, blocks: readonly Block[]): Node =>
  schema.node(
    "doc",
    null,
    (blocks.length > 0 ? blocks : [{ id: newNonce(), kind: "text", text: "" } as const]).map((block) =>
      nodeOf(schema, block),
    ),
  )

const isWritten = (node: Node): boolean => node.textContent.trim() !== ""

/** The paragraphs that have any text. Empty ones are the writer's own, and are never saved. */
export const blocksOf = (doc: Node): Block[] =>
  doc.children
    .filter(isWritten)
    .map((node) => ({ id: String(node.attrs.id), kind: kindOf(node), text: storable(node.textContent) }))

/** Gives an id to each paragraph that has none of its own: typed, pasted or split off. Of two halves the one with text keeps it. */
export function withIds({ doc, tr }: EditorState): Transaction {
  const owners = new Map<unknown, number>()
  doc.forEach((node, _, index) => {
    const owner = owners.get(node.attrs.id)
    if (node.attrs.id && (owner === undefined || !isWritten(doc.child(owner)))) owners.set(node.attrs.id, index)
  })
  doc.forEach((node, at, index) => {
    if (owners.get(node.attrs.id) === index) return
    tr.setNodeAttribute(at, "id", newNonce())
    if (node.attrs.id && !isWritten(node)) tr.setNodeAttribute(at, "kind", "text")
  })
  return tr.setMeta("addToHistory", false)
}

/** The place of the paragraph `id`, and the end of the last one with text. */
function find(doc: Node, id: string | null): { found?: { node: Node; at: number }; end: number } {
  const result: ReturnType<typeof find> = { end: 0 }
  doc.forEach((node, at) => {
    if (node.attrs.id === id) result.found = { node, at }
    if (isWritten(node)) result.end = at + node.nodeSize
  })
  return result
}

/** Brings in what others have written, word by word, so that the cursor and the writer's own undo stay where they are. */
export function showing({ doc, tr, schema }: EditorState, blocks: readonly Block[]): Transaction {
  for (const { was, is, before, moved } of changesBetween(blocksOf(doc), blocks)) {
    const { found } = find(tr.doc, (is ?? was)?.id ?? null)
    if (found && is && !moved) {
      const { from, to, text } = editBetween(found.node.textContent, is.text)
      if (text !== "" || to > from)
        tr.replaceWith(found.at + 1 + from, found.at + 1 + to, text ? schema.text(text) : [])
      if (kindOf(found.node) !== is.kind) tr.setNodeAttribute(found.at, "kind", is.kind)
      continue
    }
    if (found) tr.delete(found.at, found.at + found.node.nodeSize)
    const next = find(tr.doc, before)
    if (is) tr.insert(next.found?.at ?? next.end, nodeOf(schema, is))
  }
  return tr.setMeta("addToHistory", false)
}
