import { z } from "zod"
import type { AnswerLine, Change, OnChange, Responder, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { accept } from "@/lib/kernel/outcome"
import { materialsOf } from "../queries/materials"
import { hasReached, isMissing, materialStateOf } from "../rules/standing"
import { isPast } from "../rules/times"
import { labelOf } from "../rules/words"
import type { Material } from "../schema"
import { release, supply } from "./holders"

const say = wordsOf("materials")

/** Whom a change gave a paper, and whose copy it made spare. Records of changes hold this. */
const moves = z.array(z.object({ materialId: z.string(), given: z.array(z.string()), freed: z.array(z.string()) }))

function effectOn(material: Material, { before, after }: Change) {
  const was = materialStateOf(material, before)
  const is = materialStateOf(material, after)
  const earlier = new Set(was.due)
  const later = new Set(is.due)
  const joined = is.due.filter((id) => !earlier.has(id))
  const gone = was.due.filter((id) => !later.has(id))
  const out = new Set(material.copies.filter(isMissing).map(({ holderId }) => holderId))
  return {
    material,
    given: joined.filter((id) => is.lacking.includes(id)),
    counted: material.form === "screen" ? [] : joined.filter((id) => !is.lacking.includes(id) && !is.holdings.has(id)),
    freed: gone.filter((id) => is.leftOver.includes(id)),
    toReturn: gone.filter((id) => out.has(id)),
  }
}
type Effect = ReturnType<typeof effectOn>

/** One line for each person and each thing that happens to them, with the papers that it concerns. */
function linesOf(effects: readonly Effect[], { before, after }: Change): AnswerLine[] {
  const names = new Map([...before.participants, ...after.participants].map(({ id, name }) => [id, name]))
  return (["given", "counted", "freed", "toReturn"] as const).flatMap((what) =>
    [...new Set(effects.flatMap((effect) => effect[what]))].map((id): AnswerLine => {
      const papers = effects.filter((effect) => effect[what].includes(id)).map(({ material }) => material)
      const words = say((t, locale) => {
        const titles = listed(
          papers.slice(0, 3).map((paper) => labelOf(paper)),
          locale,
        )
        return t(`onChange.${what}`, {
          name: names.get(id) ?? "",
          count: papers.length,
          titles,
          more: String(papers.length > 3),
        })
      })
      return { key: `${what} ${id}`, words, tone: what === "toReturn" ? "warning" : undefined }
    }),
  )
}

async function move(writing: Writing, wanted: z.output<typeof moves>): Promise<void> {
  const { tx, event } = writing
  for (const { materialId, given, freed } of wanted) {
    const [before] = await materialsOf(event.id, tx, materialId)
    if (before) await release({ ...writing, material: before }, freed)
    const [material] = await materialsOf(event.id, tx, materialId)
    const listedStill = await tx.participation.findMany({ where: { id: { in: given } }, select: { id: true } })
    if (material && hasReached(material, "printed"))
      await supply(
        { ...writing, material },
        listedStill.map(({ id }) => id),
      )
  }
}

/** Whoever joins gets what the others have, and the copies of whoever stays away become spare. A substitute so gets the same number. */
const papers: Responder = {
  title: () => say((t) => t("title")),
  page: "materials",
  comparesAll: true,
  async answer(change, tx) {
    const { event, now, after, absence } = change
    const coming = (await materialsOf(event.id, tx)).filter(
      (material) => !isPast(material, { event, meetings: after.meetings }, toMinutes(now)),
    )
    const effects = coming.map((material) => effectOn(material, change))
    const isReseated = change.renaming !== null || change.cards.length > 0
    const hasLabels = coming.some(
      (material) => material.state === "printed" && change.meetings.some(({ id }) => id === material.meetingId),
    )
    const collects = coming.filter(
      (material) =>
        absence &&
        material.form === "numbered" &&
        material.collectorIds.includes(absence.person.id) &&
        absence.covers(after.meetings.find(({ id }) => id === material.meetingId) ?? null),
    )
    const lines: AnswerLine[] = [
      ...linesOf(effects, change),
      ...(isReseated && hasLabels ? [{ key: "labels", words: say((t) => t("onChange.labels")) }] : []),
      ...collects.map(
        (material): AnswerLine => ({
          key: `collector ${material.id}`,
          tone: "warning",
          words: say((t) => t("onChange.collector", { name: change.subject.name, title: labelOf(material) })),
        }),
      ),
    ]
    const moving = effects.filter(({ given, freed }) => given.length + freed.length > 0)
    if (moving.length === 0) return { lines }
    return {
      lines,
      async apply(applying) {
        const kept = moving.map(({ material, given, freed }) => ({
          materialId: material.id,
          given,
          freed,
        }))
        await move(applying, kept)
        return accept(kept)
      },
    }
  },
  async undo(undoing, kept) {
    const done = moves.safeParse(kept).data ?? []
    await move(
      undoing,
      done.map(({ materialId, given, freed }) => ({ materialId, given: freed, freed: given })),
    )
    return accept({ lines: done.length === 0 ? [] : [{ key: "undone", words: say((t) => t("onChange.undone")) }] })
  },
}

export const onChange = { papers } satisfies OnChange
