"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useEffect, useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { ActionForm } from "@/components/ui/action-form"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { Link } from "@/components/ui/link"
import { MoreFields } from "@/components/ui/more-fields"
import { Callout, Panel } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useAction } from "@/components/ui/use-action"
import { DayAndTimeField } from "@/components/ui/when-field"
import { type Candidate, candidatesNamed } from "@/lib/core/names/rules/candidates"
import type { SimilarLine } from "@/lib/deputies/suggestions/queries/similar"
import type { ReadItem } from "@/lib/deputies/suggestions/rules/from-document"
import { shownParts, textLength } from "@/lib/deputies/suggestions/rules/text"
import { ITEM_KINDS, type ItemKind, type ItemText } from "@/lib/deputies/suggestions/schema/item"
import { findSimilarSuggestionsAction, readSuggestionFileAction, saveSuggestionAction } from "../actions"
import { SimilarLines } from "./similar-lines"

export type ItemValues = Omit<ReadItem, "rest" | "number" | "isSplit"> & {
  readonly delegation: string
  readonly receivedAt: string
}

type Props = {
  intakeId: string
  /** The item that is corrected, with the mark of its text. */
  stored?: { id: string; seen: string; values: ItemValues; isDraft: boolean; byStaff: boolean; byLink: boolean }
  kinds: readonly ItemKind[]
  deputies: readonly Candidate[]
  longestText: number
}

const BLANK: ItemValues = {
  kind: "suggestion",
  title: "",
  cause: "",
  grounds: "",
  plan: "",
  lead: "",
  signers: "",
  contact: "",
  delegation: "",
  receivedAt: "",
}
/** Milliseconds without a key before similar items are looked for. */
const PAUSE = 700

function useSimilar(itemId: string, { title, cause, grounds, plan }: ItemText): SimilarLine[] | null {
  const [lines, setLines] = useState<SimilarLine[] | null>(null)
  useEffect(() => {
    if (title + grounds === "") return setLines(null)
    let isWanted = true
    const ask = async (): Promise<void> => {
      const found = await findSimilarSuggestionsAction({ itemId, title, cause, grounds, plan })
      if (isWanted && found.ok) setLines(found.value)
    }
    // Saving says so when there is no connection. Until then the last answer stays.
    const timer = setTimeout(() => ask().catch(() => undefined), PAUSE)
    return () => {
      isWanted = false
      clearTimeout(timer)
    }
  }, [itemId, title, cause, grounds, plan])
  return lines
}

type LeadProps = Pick<Props, "deputies"> & { lead: string; onChange: (lead: string) => void }

/** Without a list of deputies any name is taken. */
function LeadField({ deputies, lead, onChange }: LeadProps) {
  const t = useTranslations("suggestions")
  return (
    <Picker
      name="lead"
      label={t("fields.lead")}
      required
      from={deputies}
      outsider
      newName={deputies.length === 0 ? "lead" : undefined}
      value={candidatesNamed([lead])}
      onChange={([deputy]) => onChange(deputy?.name ?? "")}
    />
  )
}

/** The form in which staff enter an item for a deputy, or correct one. After a new item it is empty for the next. */
export function ItemForm({ intakeId, stored, kinds, deputies, longestText }: Props) {
  const t = useTranslations("suggestions")
  const router = useRouter()
  const refusalWords = useRefusalWords()
  const [newId, setNewId] = useState(() => crypto.randomUUID())
  const [values, setValues] = useState(stored?.values ?? BLANK)
  const [rest, setRest] = useState<readonly string[]>([])
  const [last, setLast] = useState<{ itemId: string; title: string } | null>(null)
  const itemId = stored?.id ?? newId
  const similar = useSimilar(itemId, values)
  const fill = ({ rest: unread, isSplit: _, kind, ...read }: ReadItem) => {
    const filled = {
      lead: read.lead || values.lead,
      signers: read.signers || values.signers,
      contact: read.contact || values.contact,
    }
    setValues({ ...values, ...read, ...filled, kind: kinds.includes(kind) ? kind : values.kind })
    setRest(unread)
  }
  const reading = useAction(readSuggestionFileAction, { onDone: fill, previews: true, quiet: true })
  const finish = () => {
    if (stored) return router.push(`/suggestions/items/${itemId}`)
    setLast({ itemId, title: values.title || t("untitled") })
    setNewId(crypto.randomUUID())
    setValues(BLANK)
    setRest([])
    window.scrollTo(0, 0)
  }
  const field = (name: Exclude<keyof ItemValues, "kind">) => ({
    name,
    value: values[name],
    onChange: ({ target }: { target: { value: string } }) => setValues({ ...values, [name]: target.value }),
  })
  const { kind } = values
  const chooseKind = (name: string) =>
    setValues({ ...values, kind: ITEM_KINDS.find((other) => other === name) ?? kind })
  return (
    <div className="grid items-start gap-4 lg:grid-cols-[minmax(0,1fr)_22rem]">
      <Panel padded>
        <div className="mb-3 flex flex-col gap-3">
          {last ? (
            <Link href={`/suggestions/items/${last.itemId}`} className="text-blue underline">
              {t("entry.last", { title: last.title })}
            </Link>
          ) : null}
          <TextField
            key={itemId}
            type="file"
            accept=".docx"
            label={t("entry.file")}
            hint={t("entry.fileHint")}
            error={reading.refusal && refusalWords(reading.refusal)}
            onChange={({ target }) => target.files?.[0] && reading.run({ file: target.files[0] })}
          />
          {rest.length > 0 ? (
            <Callout tone="amber" title={t("entry.rest")}>
              <span className="whitespace-pre-line">{rest.join("\n")}</span>
            </Callout>
          ) : null}
        </div>
        <ActionForm
          key={itemId}
          action={saveSuggestionAction}
          fixed={{ itemId, intakeId, kind, seen: stored?.seen ?? "" }}
          submit={t("save")}
          done={t(stored ? "saved" : "entry.savedNext")}
          onDone={finish}
        >
          <FieldGroup least={200}>
            <SelectField
              name="kind"
              label={t("fields.kind")}
              value={kind}
              onChange={({ target }) => chooseKind(target.value)}
            >
              {optionsFor(kinds, (name) => t(`kinds.${name}`))}
            </SelectField>
            <LeadField deputies={deputies} lead={values.lead} onChange={(lead) => setValues({ ...values, lead })} />
          </FieldGroup>
          <TextField {...field("title")} label={t("fields.title")} />
          {shownParts(kind, values).map((part) => (
            <TextAreaField
              key={part}
              {...field(part)}
              label={t(`parts.${kind}.${part}`)}
              rows={part === "cause" ? 2 : 7}
            />
          ))}
          <p className="m-0 text-ink-2 text-sm">
            {t("text.length", { length: textLength(values), most: longestText })}
          </p>
          <TextAreaField {...field("signers")} label={t("fields.signers")} hint={t("entry.signersHint")} rows={2} />
          {!stored || stored.byStaff ? (
            <DayAndTimeField
              {...field("receivedAt")}
              onChange={(receivedAt) => setValues({ ...values, receivedAt })}
              label={t("fields.receivedAt")}
              hint={t("entry.receivedHint")}
            />
          ) : null}
          <MoreFields label={t("entry.moreFields")} defaultOpen={Boolean(values.contact || values.delegation)}>
            <FieldGroup least={240}>
              <TextField {...field("contact")} label={t("fields.contact")} />
              <TextField {...field("delegation")} label={t("fields.delegation")} />
            </FieldGroup>
          </MoreFields>
          {!stored || stored.isDraft ? <CheckField name="asDraft" label={t("entry.asDraft")} /> : null}
          {stored?.byLink ? <CheckField name="wordingOnly" label={t("entry.wordingOnly")} /> : null}
        </ActionForm>
      </Panel>
      <Panel padded title={t("similar.title")}>
        <SimilarLines lines={similar} />
      </Panel>
    </div>
  )
}
