import type { ReactNode } from "react"
import { Fold, Line, Send } from "@/components/session/itinerary/form-parts"
import type { Wording } from "@/lib/follow-up/follow-up/rules/words"
import { ITEM_LIMITS } from "@/lib/follow-up/follow-up/schema/inputs"
import { MOVE_KINDS, type MoveKind, type ShownStep, type WholeItem } from "@/lib/follow-up/follow-up/schema/item"
import { newId } from "@/lib/platform/new-id"
import { TASK_FILE_LIMITS } from "@/lib/session/tasks/schema/choices"

type Typed = Readonly<Record<string, string>>
/** `typed`: the fields of the form that was refused. */
export type FormContext = {
  readonly item: WholeItem
  readonly words: Wording
  readonly address: string
  readonly typed: Typed
}

const FIELD = "w-full rounded-md border border-line bg-white px-2.5 py-2 text-[1em]"
const LABEL = "mb-1 block text-[0.9em] text-ink-2"

const Lines = ({
  name,
  label,
  value,
  required = true,
}: {
  name: string
  label: string
  value?: string
  required?: boolean
}) => (
  <label className="mb-2 block">
    <span className={LABEL}>{label}</span>
    <textarea
      name={name}
      rows={4}
      defaultValue={value}
      required={required}
      maxLength={ITEM_LIMITS.text}
      className={FIELD}
    />
  </label>
)

const Form = ({ context, fields, children }: { context: FormContext; fields: Typed; children: ReactNode }) => (
  <form method="post" action={`${context.address}?item=${context.item.id}`} encType="multipart/form-data">
    {Object.entries({ ...fields, itemId: context.item.id }).map(([name, value]) => (
      <input key={name} type="hidden" name={name} value={value} />
    ))}
    {children}
  </form>
)

/** The text of a step, with its reply and its evidence where it has them. */
function WordFields({
  kind,
  given,
  words: { t },
}: {
  kind: Exclude<MoveKind, "accept">
  given: Typed
  words: Wording
}) {
  return (
    <>
      <Lines name="text" label={t(`texts.${kind}`)} value={given.text} required={kind !== "extend"} />
      {kind === "done" ? <Lines name="reply" label={t("fields.reply")} value={given.reply} /> : null}
      {kind === "progress" || kind === "assist" || kind === "done" ? (
        <>
          <label className="mb-2 block">
            <span className={LABEL}>{`${t("fields.files")} · ${t("form.filesHint", TASK_FILE_LIMITS)}`}</span>
            <input type="file" name="files" multiple className={FIELD} />
          </label>
          <Line
            name="evidence"
            label={`${t("fields.evidence")} · ${t("form.evidenceHint")}`}
            value={given.evidence ?? ""}
            max={ITEM_LIMITS.short}
          />
        </>
      ) : null}
    </>
  )
}

/** The form of one step. It carries an id of its own, so that a second press enters nothing more. */
export function MoveForm({ kind, context }: { kind: MoveKind; context: FormContext }) {
  const { item, words } = context
  const { t } = words
  const isRefused = context.typed.kind === kind
  const typed = isRefused ? context.typed : {}
  const fields = { kind, stepId: newId(), seen: String(item.steps.length) }
  if (kind === "accept")
    return (
      <Form context={context} fields={fields}>
        {item.owner === "" ? (
          <Line
            name="ownerName"
            label={t("fields.owner")}
            value={typed.ownerName ?? ""}
            required
            max={ITEM_LIMITS.name}
          />
        ) : null}
        <Send>{t("moves.accept")}</Send>
      </Form>
    )
  return (
    <Fold title={t(kind === "extend" ? "moves.grant" : `moves.${kind}`)} open={isRefused}>
      <Form context={context} fields={fields}>
        {item.owner === "" && (kind === "progress" || kind === "done" || kind === "askExtension") ? (
          <Line
            name="ownerName"
            label={t("fields.owner")}
            value={typed.ownerName ?? ""}
            required
            max={ITEM_LIMITS.name}
          />
        ) : null}
        {kind === "askExtension" ? (
          <Line
            name="deadline"
            label={`${t("fields.newDue")} · ${t("form.extendHint", { day: item.due })}`}
            value={typed.deadline ?? ""}
            required
            max={60}
          />
        ) : null}
        <WordFields kind={kind} given={typed} words={words} />
        <Send>{t("own.send")}</Send>
      </Form>
    </Fold>
  )
}

/** Corrects a step that the holder has entered, or takes it out. */
export function CorrectForm({
  step,
  isRemovable,
  context,
}: {
  step: ShownStep
  isRemovable: boolean
  context: FormContext
}) {
  const { words, typed } = context
  const { t } = words
  const kind = MOVE_KINDS.find((each) => each === step.kind)
  const isRefused = typed.kind === "correct" && typed.stepId === step.id
  if (!kind || (kind === "accept" && !isRemovable)) return null
  return (
    <details open={isRefused}>
      <summary className="inline-flex min-h-9 items-center text-[0.9em] text-blue">{t("correct")}</summary>
      {kind === "accept" ? null : (
        <Form context={context} fields={{ kind: "correct", stepId: step.id }}>
          <WordFields
            kind={kind}
            given={isRefused ? typed : { text: step.text, reply: step.reply, evidence: step.evidence }}
            words={words}
          />
          {step.files.map(({ id, name }) => (
            <label key={id} className="mb-2 flex min-h-9 items-center gap-2">
              <input type="checkbox" name="dropFileIds" value={id} />
              {t("dropFile", { name })}
            </label>
          ))}
          <Send>{t("save")}</Send>
        </Form>
      )}
      {isRemovable ? (
        <Form context={context} fields={{ kind: "remove", stepId: step.id }}>
          <button type="submit" className="mt-2 min-h-11 w-full rounded-md border border-line bg-white px-4">
            {t("takeBack")}
          </button>
        </Form>
      ) : null}
    </details>
  )
}
