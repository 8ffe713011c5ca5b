import { useTranslations } from "next-intl"
import type { ComparedBlock, ComparedPiece } from "@/lib/follow-up/minutes/rules/compare"
import { BLOCK_LOOKS } from "../_editor/looks"

const Piece = ({ how, text }: ComparedPiece) =>
  how === "added" ? (
    <ins className="bg-pine-soft text-pine">{text}</ins>
  ) : how === "removed" ? (
    <del className="bg-seal-soft text-seal">{text}</del>
  ) : (
    text
  )

/** Two versions in one text: what was added is underlined, and what was removed is struck out. */
export function Comparison({ blocks }: { blocks: readonly ComparedBlock[] }) {
  const t = useTranslations("minutes")
  return (
    <div lang="zh-CN" className="whitespace-pre-wrap break-words">
      {[...blocks.entries()].map(([place, { kind, wasKind, pieces }]) => (
        <p key={place} className={BLOCK_LOOKS[kind]} data-label={t(`kinds.${kind}`)}>
          {[...pieces.entries()].map(([at, piece]) => (
            <Piece key={at} {...piece} />
          ))}
          {wasKind ? (
            <span className="ml-2 text-ink-2 text-sm">{t("versions.wasKind", { kind: t(`kinds.${wasKind}`) })}</span>
          ) : null}
        </p>
      ))}
    </div>
  )
}
