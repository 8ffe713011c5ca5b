import type { Translator } from "next-intl"
import { clauses, listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import {
  type Item,
  type ItemKind,
  type ItemState,
  type MotionCount,
  type Progress,
  type Signer,
  type TEXT_PARTS,
  UNIT_PARTS,
} from "../schema/item"
import { leadOf, signedBy } from "./signers"

export type Words = { readonly t: Translator<"suggestions">; readonly locale: Locale }

export const STATE_TONES = {
  draft: "neutral",
  handedIn: "blue",
  sentBack: "amber",
  accepted: "blue",
  handedOver: "pine",
  withdrawn: "neutral",
} as const satisfies Record<ItemState, string>

/** The one state that the desk sees of an item. */
export function stateBadge(
  state: ItemState,
  progress: Progress | undefined,
  { t }: Words,
): { text: string; tone: (typeof STATE_TONES)[ItemState] } {
  if (!progress) return { text: t(`states.${state}`), tone: STATE_TONES[state] }
  return { text: progress.text, tone: progress.isClosed ? "pine" : "blue" }
}

/** 建议第12号, or the kind alone. A number that is not plain figures stands as it was written. */
export function numberWords({ kind, number }: Pick<Item, "kind" | "number">, { t }: Words): string {
  if (/^\d+$/.test(number)) return t(`numbered.${kind}`, { number })
  return `${t(`kinds.${kind}`)} ${number}`.trim()
}

export const titleWords = ({ text }: Pick<Item, "text">, { t }: Words): string => text.title || t("untitled")

export const partWords = (kind: ItemKind, part: (typeof TEXT_PARTS)[number], { t }: Words): string =>
  t(`parts.${kind}.${part}`)

/** 王伟, 王伟等12人, or the delegation that brings it. */
export function authorWords(item: Pick<Item, "signers" | "delegation">, { t }: Words): string {
  const name = leadOf(item)?.name ?? ""
  const count = signedBy(item).length
  return item.delegation || (count > 1 ? t("andOthers", { name, count }) : name)
}

/** 主办：县交通局；会办：县财政局 */
export function unitWords({ units }: Pick<Item, "units">, { t, locale }: Words): string {
  const byPart = UNIT_PARTS.map((part) => {
    const names = listed(
      units.filter((unit) => unit.part === part).map(({ name }) => name),
      locale,
    )
    return names && (part === "alone" ? names : t("unitsOfPart", { part: t(`unitParts.${part}`), names }))
  })
  return clauses(byPart, locale)
}

/** The count of a motion's signatures, and who does not count. */
export function countWords({ valid, needed, ended, isLate, isFinal }: MotionCount, { t, locale }: Words): string {
  return clauses(
    [
      isLate ? t("count.late") : "",
      t(isFinal ? "count.final" : "count.now", { valid, needed }),
      valid < needed ? t("count.lacking", { count: needed - valid }) : "",
      ended.length > 0 ? t("count.ended", { names: listed(ended, locale) }) : "",
    ],
    locale,
  )
}

/** Where one signer stands. */
export function signerWords({ position, answer, signedVersion, onPaper }: Signer, { t }: Words): string {
  if (position === 0) return t("signer.lead")
  if (answer === "declined") return t("signer.declined")
  if (signedVersion === null) return t("signer.invited")
  const key = answer === "invited" ? "signer.lapsed" : onPaper ? "signer.onPaper" : "signer.signed"
  return t(key, { version: signedVersion })
}
