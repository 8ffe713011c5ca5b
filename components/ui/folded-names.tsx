import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { useList } from "./use-list"

const SHOWN = 5

type Props = { names: readonly string[]; sentence: (names: string) => ReactNode }

/** A sentence about people. Of many it names the first few and their number, and the whole list opens below it. */
export function FoldedNames({ names, sentence }: Props): ReactNode {
  const t = useTranslations("shell.names")
  const list = useList()
  const first = list(names.slice(0, SHOWN))
  if (names.length <= SHOWN) return <div>{sentence(first)}</div>
  return (
    <div>
      {sentence(t("some", { names: first, count: names.length }))}
      <details>
        <summary className="cursor-pointer py-0.5 text-blue text-sm">{t("all")}</summary>
        {list(names)}
      </details>
    </div>
  )
}
