import { CARD, Section } from "@/app/_link/parts"
import { isSecondRound, owesReply, stateOf } from "@/lib/deputies/replies/rules/state"
import { itemText } from "@/lib/deputies/replies/rules/words"
import type { Handling } from "@/lib/deputies/replies/schema/handling"
import { type LinkWords, Warnings } from "./link-parts"

type Props = {
  title: string
  /** The parts of one entry are merged. The first stands for them. */
  entries: readonly (readonly Handling[])[]
  hrefOf: (handling: Handling) => string
  words: LinkWords
}

/** Parts of items under a heading, each leading to its page. */
export function HandlingCards({ title, entries, hrefOf, words }: Props) {
  const { t } = words
  if (entries.length === 0) return null
  return (
    <Section title={title}>
      {entries.map((entry) => {
        const [handling] = entry
        if (!handling) return null
        const { id, item, unitName, part, dueOn } = handling
        const line = [
          t("import.intake", { year: String(item.year) }),
          unitName,
          part !== "alone" && t(`parts.${part}`),
          entry.length > 1 && t("merged.title"),
          item.key && t("key.badge"),
          t(`states.${stateOf(handling)}`),
          owesReply(handling) &&
            (isSecondRound(handling) ? `${t("dueAgain")} ${dueOn}` : t("command.due", { due: dueOn })),
        ]
        return (
          <a key={id} href={hrefOf(handling)} className={CARD}>
            {entry.map((each) => (
              <span key={each.id} className="block break-words font-semibold text-blue">
                {itemText(each.item, t)}
              </span>
            ))}
            <span className="text-ink-2">{line.filter(Boolean).join(" · ")}</span>
            <Warnings parts={entry} words={words} />
          </a>
        )
      })}
    </Section>
  )
}
