import type { ArchiveInput, ArchivePaper, ArchivePart } from "@/lib/core/contracts/archive"
import { wordsFor } from "@/lib/platform/messages"
import type { Material, MaterialFacts } from "../schema"
import { materialPaperInput } from "../schema/inputs"
import { printMaterials } from "./print"

const fileOf = ({ versions, version }: Material) => versions.find(({ number }) => number === version)?.file

/** The last version of each paper. A secret one is only listed by its number, and one without a file is missing. */
export function archivePart(input: ArchiveInput, { materials }: MaterialFacts): ArchivePart {
  const { actor, event, locale } = input
  const eventId = event.id
  const t = wordsFor(locale, "archive")
  const papers = materials.flatMap((material): ArchivePaper[] => {
    const { id: key, number, title, author, secrecy, state } = material
    const kind = state === "draft" || state === "review" ? "draft" : "report"
    if (secrecy === "secret")
      return [
        { key, kind, title: t("secretPaper", { number }), secrecy: t("secret"), note: t("keptApart"), file: null },
      ]
    const stored = fileOf(material)
    if (!stored) return []
    const file = () =>
      printMaterials(actor, materialPaperInput.parse({ eventId, kind: "file", file: stored.id }), input)
    return [{ key, kind, title, author, secrecy: secrecy === "internal" ? t("internal") : "", file }]
  })
  const missing = materials
    .filter((material) => material.secrecy !== "secret" && !fileOf(material))
    .map(({ id, title }) => ({ sentence: t("gaps.noFile", { title }), href: `/events/${eventId}/materials/${id}` }))
  const none = { sentence: t("gaps.noMaterials"), href: `/events/${eventId}/materials` }
  return { papers, missing: event.kind === "event" && materials.length === 0 ? [none] : missing }
}
