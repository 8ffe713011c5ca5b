"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactNode, useId, useState } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { RemoveDialog } from "@/components/core/people-table/remove-dialog"
import { Button, LinkButton } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { MoreFields } from "@/components/ui/more-fields"
import { Panel } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import { traitsOf } from "@/lib/core/events/rules/assembly"
import { GUEST_LIST_LIMITS } from "@/lib/core/guest-list/schema"
import { fieldsShown } from "@/lib/core/people/rules/field-label"
import { type Draft, draftOf, sentOf, type Typed, withTyped } from "@/lib/core/people/rules/typed-value"
import { type GroupRow, type ParticipantInput, participantInput, type RosterRow } from "@/lib/core/people/schema"
import type { Editing } from "@/lib/kernel/editing"
import type { Outcome } from "@/lib/kernel/outcome"
import { formParts, PersonFields } from "./person-fields"

type Sent = ParticipantInput & { comesWith?: string }

type Props = {
  eventId: string
  person: RosterRow | null
  groups: readonly GroupRow[]
  /** The fields in which somebody in the event has a value. */
  inUse: readonly string[]
  /** For a new person of a guest list: those with whom they may come. */
  listedNames?: readonly string[] | undefined
  save: (id: string | null, input: Sent, editing?: Editing) => Promise<Outcome<object>>
  /** Once the event is published: saves the person as a late change, and opens its review. */
  onPreview?: ((input: ParticipantInput) => void) | undefined
  remove?: (input: { eventId: string; ids: string[] }) => Promise<Outcome<{ removed: number }>>
  children?: ReactNode
}

/** The form to add, change or delete a person of the event. */
export function PersonForm({ eventId, person, groups, inUse, listedNames, save, remove, children, ...late }: Props) {
  const t = useTranslations("people")
  const assembly = useAssembly()
  const router = useRouter()
  const [draft, setDraft] = useState(() => draftOf(person))
  const [wrong, setWrong] = useState<readonly string[]>([])
  const [asking, setAsking] = useState(false)
  const [comesWith, setComesWith] = useState("")
  const namesId = useId()
  // A late change adds one person, so a party is saved to the draft.
  const onPreview = comesWith.trim() === "" ? late.onPreview : undefined
  const list = `/events/${eventId}/people`
  const saving = useAction((input: Sent, editing) => save(person?.id ?? null, input, editing), {
    done: (saved) => t("kept" in saved && saved.kept ? "form.savedKept" : "form.saved", { name: String(draft.name) }),
  })
  const removing = useAction(remove ?? (async () => ({ ok: true as const, value: { removed: 0 } })), {
    done: ({ removed }) => t("remove.done", { count: removed }),
    onDone: () => router.push(list),
  })
  const change = (field: keyof Draft, typed: Typed) => setDraft((now) => withTyped(now, field, typed))
  const submit = async (next: "preview" | "list" | "another") => {
    const parsed = participantInput.safeParse(sentOf(draft))
    setWrong(parsed.success ? [] : parsed.error.issues.map(({ path }) => path.join(".")))
    if (!parsed.success) return
    if (next === "preview") return onPreview?.(parsed.data)
    const outcome = await saving.run({ ...parsed.data, ...(comesWith && { comesWith }) })
    if (!outcome?.ok) return
    if (next === "another") {
      const { category, groupId } = draft
      setDraft({ ...draftOf(null), category, groupId })
      setComesWith("")
    } else router.push(list)
  }
  const parts = formParts(traitsOf(assembly).hasPresidium)
  const part = { draft, wrong, groups, isNew: person === null, change }
  return (
    <form
      method="post"
      noValidate
      onSubmit={(event) => {
        event.preventDefault()
        void submit(onPreview ? "preview" : "list")
      }}
      className="flex max-w-4xl flex-col gap-4"
    >
      <Panel title={t("form.person")} aside={t("form.personLead")} padded>
        <div className="grid gap-3">
          <PersonFields fields={parts.main} {...part} />
          {listedNames ? (
            <div className="grid gap-3 sm:grid-cols-2">
              <TextField
                label={t("form.comesWith")}
                hint={t("form.comesWithHint")}
                value={comesWith}
                onChange={({ target }) => setComesWith(target.value)}
                maxLength={GUEST_LIST_LIMITS.text}
                list={namesId}
                autoComplete="off"
              />
              <datalist id={namesId}>
                {listedNames.map((name) => (
                  <option key={name} value={name} />
                ))}
              </datalist>
            </div>
          ) : null}
          <MoreFields
            label={t("form.more")}
            defaultOpen={person !== null && parts.needs.some((field) => person[field])}
          >
            <PersonFields fields={fieldsShown(parts.other, assembly, inUse)} {...part} />
            <PersonFields
              fields={fieldsShown(parts.needs, assembly, person?.accessNeeds ? ["accessNeeds"] : [])}
              {...part}
            />
          </MoreFields>
        </div>
      </Panel>
      {children}
      <div className="flex flex-wrap gap-2">
        <Button type="submit" tone="primary" busy={saving.busy}>
          {t(onPreview ? "form.preview" : "form.save")}
        </Button>
        {onPreview ? (
          <Button busy={saving.busy} onClick={() => void submit("list")}>
            {t("form.saveDraft")}
          </Button>
        ) : null}
        {person || onPreview ? null : (
          <Button busy={saving.busy} onClick={() => void submit("another")}>
            {t("form.saveAnother")}
          </Button>
        )}
        <LinkButton href={list}>{t("form.back")}</LinkButton>
        {person && remove ? (
          <Button tone="danger" className="sm:ml-auto" onClick={() => setAsking(true)}>
            {t("form.remove")}
          </Button>
        ) : null}
      </div>
      {person ? (
        <RemoveDialog
          open={asking}
          people={[person]}
          busy={removing.busy}
          onClose={() => setAsking(false)}
          onConfirm={() => void removing.run({ eventId, ids: [person.id] })}
        />
      ) : null}
    </form>
  )
}
