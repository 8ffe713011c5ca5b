import { fingerprint } from "@/lib/kernel/fingerprint"
import { longestRising } from "@/lib/kernel/rising"
import { type Block, MINUTES_LIMITS, type TextChange } from "../schema/text"

/** The one stretch of `was` that has to be replaced by `text`, in UTF-16 units. */
export type TextEdit = { readonly from: number; readonly to: number; readonly text: string }

const isSecondHalf = (text: string, at: number): boolean => (text.charCodeAt(at) & 0xfc00) === 0xdc00

/** What is left of two texts without their common beginning and end. It never cuts a rare character in two. */
export function editBetween(was: string, is: string): TextEdit {
  const shorter = Math.min(was.length, is.length)
  let from = 0
  while (from < shorter && was[from] === is[from]) from++
  if (isSecondHalf(was, from)) from--
  let tail = 0
  while (tail < shorter - from && was[was.length - 1 - tail] === is[is.length - 1 - tail]) tail++
  if (isSecondHalf(was, was.length - tail)) tail--
  return { from, to: was.length - tail, text: is.slice(from, is.length - tail) }
}

/** A paragraph with the edits of two writers. Null when they have rewritten the same words. */
function withBothEdits(was: string, theirs: string, ours: string): string | null {
  if (theirs === was || theirs === ours) return ours
  if (ours === was) return theirs
  const their = editBetween(was, theirs)
  const our = editBetween(was, ours)
  if (their.from === our.from && their.to === our.to) {
    // The same typing, seen at two moments.
    if (our.text.startsWith(their.text)) return ours
    if (their.text.startsWith(our.text)) return theirs
  }
  const [first, second] = their.to <= our.from ? [their, our] : [our, their]
  if (first.to > second.from) return null
  return was.slice(0, first.from) + first.text + was.slice(first.to, second.from) + second.text + was.slice(second.to)
}

/** What turns one text into another. Later paragraphs come first, so that each finds the one it stands before. */
export function changesBetween(base: readonly Block[], now: readonly Block[]): TextChange[] {
  const places = new Map(base.map(({ id }, at) => [id, at]))
  const kept = now.filter(({ id }) => places.has(id))
  const rising = longestRising(kept.map(({ id }) => places.get(id) ?? 0))
  const inOrder = new Set(kept.filter((_, at) => rising.has(at)))
  const written = now.flatMap((is, at): TextChange[] => {
    const was = base[places.get(is.id) ?? -1] ?? null
    const moved = was !== null && !inOrder.has(is)
    const isSame = was?.text === is.text && was.kind === is.kind && !moved
    return isSame ? [] : [{ was, is, before: now[at + 1]?.id ?? null, moved }]
  })
  const left = new Set(now.map(({ id }) => id))
  const deleted = base.filter(({ id }) => !left.has(id)).map((was) => ({ was, is: null, before: null, moved: false }))
  return [...written.reverse(), ...deleted]
}

function insert(blocks: Block[], block: Block, before: string | null): void {
  const at = blocks.findIndex(({ id }) => id === before)
  blocks.splice(at < 0 ? blocks.length : at, 0, block)
}

/** Keeps a wording that could not be merged, after the paragraph at `at`. A writer who has not seen that yet writes on in it. */
function keepBeside(blocks: Block[], at: number, was: string, is: Block): void {
  const copy = blocks.findIndex(({ kind, text }) => kind === "clash" && (text === was || text === is.text))
  const id = blocks[copy]?.id ?? fingerprint(`${is.id} ${is.text}`)
  if (copy >= 0) blocks[copy] = { id, kind: "clash", text: is.text }
  else if (blocks.every((other) => other.id !== id)) blocks.splice(at + 1, 0, { id, kind: "clash", text: is.text })
}

/**
 * A writer's changes in a text that others may have changed too. No typing is lost: edits of different words are joined, a second
 * wording of the same words stands beside the first, and a paragraph that somebody has edited survives its deletion.
 */
export function withChanges(text: readonly Block[], changes: readonly TextChange[]): Block[] {
  const blocks = [...text]
  for (const { was, is, before, moved } of changes) {
    const at = blocks.findIndex(({ id }) => id === (is ?? was)?.id)
    const theirs = blocks[at]
    if (!is) {
      if (theirs && theirs.text === was?.text) blocks.splice(at, 1)
    } else if (!theirs) insert(blocks, is, before)
    else {
      const joined = withBothEdits(was?.text ?? "", theirs.text, is.text)
      const merged = { id: is.id, kind: is.kind === was?.kind ? theirs.kind : is.kind, text: joined ?? theirs.text }
      if (joined === null) keepBeside(blocks, at, was?.text ?? "", is)
      else if (moved) {
        blocks.splice(at, 1)
        insert(blocks, merged, before)
      } else blocks[at] = merged
    }
  }
  return blocks.filter((block) => block.text.trim() !== "")
}

const lengthOf = (blocks: readonly Block[]): number => blocks.reduce((sum, { text }) => sum + text.length, 0)

export const fitsItem = (blocks: readonly Block[]): boolean =>
  blocks.length <= MINUTES_LIMITS.paragraphs && lengthOf(blocks) <= MINUTES_LIMITS.characters

/** How many characters of `was` are gone in `is`. */
export const charactersLost = (was: readonly Block[], is: readonly Block[]): number =>
  changesBetween(was, is).reduce((sum, change) => {
    const { from, to } = editBetween(change.was?.text ?? "", change.is?.text ?? "")
    return sum + to - from
  }, 0)
