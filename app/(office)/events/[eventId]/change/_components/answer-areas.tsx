import { useLocale, useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { SelectField } from "@/components/ui/field"
import { type AnswerLine, NEW_NAME } from "@/lib/core/contracts/change"
import { NAME_LIMIT } from "@/lib/core/people/schema/fields"
import { textIn } from "@/lib/kernel/worded"
import { byTitle } from "@/lib/workflows/late-change/rules/by-title"
import type { AnswerPart } from "@/lib/workflows/late-change/schema/lines"
import { Area } from "./area"

type Props = {
  answers: readonly AnswerPart[]
  /** Undefined: the lines are only read. `key`: as in `ChangeInput.answers`. */
  onChoose?: (key: string, value: string) => void
}

/** What the nouns answer, heading by heading. What somebody has to decide or look at is amber. */
export function AnswerAreas({ answers, onChoose }: Props) {
  const locale = useLocale()
  return byTitle(answers).map(({ title, parts, count }) => (
    <Area key={textIn(title, locale)} title={textIn(title, locale)} count={count}>
      {parts.flatMap(({ by, lines }) =>
        lines.map((line) => {
          const key = `${by.split(".")[0]}:${line.key}`
          return <Line key={key} line={line} onChoose={onChoose && ((value) => onChoose(key, value))} />
        }),
      )}
    </Area>
  ))
}

export function Line({
  line: { words, tone, ticked, choice },
  onChoose,
}: {
  line: AnswerLine
  onChoose?: (value: string) => void
}) {
  const locale = useLocale()
  const t = useTranslations("lateChange")
  // An empty box alone is overlooked, and the sentence beside it then reads as a promise.
  const sentence = ticked === false ? t("unticked", { line: textIn(words, locale) }) : textIn(words, locale)
  const colour = tone ? "text-amber" : ticked === false ? "text-ink-2" : undefined
  const text = <span className={colour}>{`${tone ? "▲ " : ""}${sentence}`}</span>
  return (
    <div
      className={`-mx-2 flex flex-wrap items-center gap-x-3 gap-y-1 rounded-md px-2 py-1 ${tone === "open" ? "bg-amber-soft" : ""}`}
    >
      {onChoose && ticked !== undefined ? (
        <label className="flex min-h-7 items-center gap-2">
          <input
            type="checkbox"
            className="h-4 w-4 shrink-0 accent-seal"
            checked={ticked}
            onChange={(event) => onChoose(event.target.checked ? "yes" : "")}
          />
          {text}
        </label>
      ) : (
        <p className="m-0 min-w-0 grow basis-60">{text}</p>
      )}
      {onChoose && choice?.people ? (
        <Picker
          hideLabel
          searches
          className="w-full sm:w-72"
          label={textIn(choice.label, locale)}
          from={choice.people}
          value={[
            choice.value.startsWith(NEW_NAME) ? { id: "", name: choice.value.slice(NEW_NAME.length) } : choice.value,
          ]}
          newName={choice.takesNew ? "newSuccessor" : undefined}
          empty={choice.options.map(({ label }) => textIn(label, locale)).join()}
          onChange={([chosen]) => onChoose(chosen ? chosen.id || NEW_NAME + chosen.name.slice(0, NAME_LIMIT) : "")}
        />
      ) : onChoose && choice ? (
        <SelectField
          hideLabel
          className="w-full sm:w-52"
          label={textIn(choice.label, locale)}
          value={choice.value}
          onChange={(event) => onChoose(event.target.value)}
        >
          {choice.options.map(({ value, label }) => (
            <option key={value} value={value}>
              {textIn(label, locale)}
            </option>
          ))}
        </SelectField>
      ) : null}
    </div>
  )
}
