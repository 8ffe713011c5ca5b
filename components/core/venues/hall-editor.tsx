"use client"

import { useTranslations } from "next-intl"
import { useCallback, useDeferredValue, useMemo, useState } from "react"
import { Button } from "@/components/ui/button"
import { ConfirmDialog } from "@/components/ui/dialog"
import { TextField } from "@/components/ui/field"
import { Callout, Panel } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useAction } from "@/components/ui/use-action"
import { type HallPart, withStableIds } from "@/lib/core/venues/rules/edit/parts"
import { validateHall } from "@/lib/core/venues/rules/hall-check"
import { withoutPicture } from "@/lib/core/venues/rules/picture"
import { withRowLabels } from "@/lib/core/venues/rules/row-labels"
import type { HallDescription, HallDto, RoomLayout } from "@/lib/core/venues/schema"
import { HallDrawing } from "./hall-drawing"
import { HallFile } from "./hall-file"
import { HallProblems } from "./hall-problems"
import { freshKey, newHall, newSection } from "./new-hall"
import { PlacedHall } from "./placed-hall"
import { SectionFields } from "./section-fields"
import { StageFields } from "./stage-fields"
import { UnreadableFields } from "./typed-field"
import type { HallActions } from "./types"
import { useHistory } from "./use-history"

/** The form for stage, sections, rows and numbers, with an editable drawing of the hall beside it. */
export function HallEditor({
  room,
  hall,
  actions,
}: {
  room: { id: string; name: string; layout: string; capacity: number }
  hall: HallDto | null
  actions: HallActions
}) {
  const t = useTranslations("venues")
  const words = useRefusalWords()
  const usual = (): HallDescription => newHall(room.name, t("hall.firstFloor"), room)
  const [saved] = useState<HallDescription>(() => (hall ? withStableIds(hall.description) : usual()))
  const { value: form, change, undo, redo, canUndo, canRedo } = useHistory(saved)
  const changed = form !== saved
  const [removing, setRemoving] = useState(false)
  const [unreadable, tellUnreadable] = useUnreadable()
  const description = useDeferredValue(form)
  const problems = useMemo(() => validateHall(description), [description])
  const saving = useAction(actions.saveHall, {
    done: (done) =>
      t(done.unseated > 0 ? "hall.savedUnseated" : "hall.saved", { seats: done.seats, unseated: done.unseated }),
    quiet: true,
  })
  const removal = useAction(actions.deleteHall, { done: t("hall.deleted"), onDone: () => setRemoving(false) })
  const save = (confirmed: boolean) =>
    saving.run({ roomId: room.id, description: form, confirmed, readAt: hall?.updatedAt ?? null })
  const inUse = saving.refusal?.code === "seats_in_use" ? saving.refusal : null
  const unnamed = [form, ...(form.stage ? [form.stage] : []), ...form.sections].filter(({ name }) => name === "—")
  const toMend = problems.length + unreadable.size + unnamed.length

  return (
    <UnreadableFields.Provider value={tellUnreadable}>
      <div className="grid items-start gap-4 xl:grid-cols-[minmax(380px,1fr)_minmax(0,1.6fr)]">
        <div className="order-2 flex min-w-0 flex-col gap-4 xl:order-1">
          <Panel
            title={t("hall.title")}
            aside={changed ? t("hall.unsaved") : hall ? undefined : t("hall.none")}
            actions={
              <HallFile
                description={form}
                readSketch={actions.readSketch}
                onRead={(read) => change(withStableIds(withoutPicture(read)))}
              />
            }
            padded
          >
            <TextField
              label={t("hall.name")}
              hint={t("hall.reach")}
              value={form.name === "—" ? "" : form.name}
              maxLength={80}
              onChange={(event) => change({ ...form, name: event.target.value || "—" }, "name")}
              error={form.name === "—" ? t("hall.errors.name") : undefined}
            />
          </Panel>
          {form.floorPlan ? null : <Parts room={room} form={form} change={change} />}
          {saving.refusal && !inUse ? <Callout tone="seal">{words(saving.refusal)}</Callout> : null}
          <div className="sticky bottom-0 z-10 flex flex-wrap items-center gap-3 border-line border-t bg-paper py-3">
            <Button
              tone="primary"
              busy={saving.busy}
              disabled={toMend > 0 || (!changed && hall !== null)}
              onClick={() => save(false)}
            >
              {t("save")}
            </Button>
            {toMend > 0 ? (
              <span className="text-[14px] text-seal">{t("hall.mendFirst", { count: toMend })}</span>
            ) : null}
            {hall ? (
              <Button tone="danger" className="ml-auto" onClick={() => setRemoving(true)}>
                {t("hall.delete")}
              </Button>
            ) : null}
          </div>
        </div>
        <div className="order-1 min-w-0 xl:sticky xl:top-4 xl:order-2">
          {description.floorPlan ? (
            <PlacedHall description={description} onUndo={canUndo ? undo : null} onStartAgain={() => change(usual())} />
          ) : (
            <HallDrawing
              description={description}
              capacity={room.capacity}
              history={{ undo, redo, canUndo, canRedo }}
              onChange={change}
            />
          )}
          <HallProblems problems={problems} />
        </div>
        <ConfirmDialog
          open={inUse !== null}
          danger
          busy={saving.busy}
          onClose={saving.clear}
          onConfirm={() => save(true)}
          title={t("hall.seatsInUse")}
          confirm={t("hall.saveAnyway")}
        >
          {inUse ? words(inUse) : null}
        </ConfirmDialog>
        <ConfirmDialog
          open={removing}
          danger
          busy={removal.busy}
          onClose={() => setRemoving(false)}
          onConfirm={() => removal.run({ roomId: room.id })}
          title={t("hall.deleteTitle", { room: room.name })}
          confirm={t("hall.delete")}
        >
          {t("hall.deleteBody")}
        </ConfirmDialog>
      </div>
    </UnreadableFields.Provider>
  )
}

/** The fields with invalid text. They report themselves. */
function useUnreadable(): [ReadonlySet<string>, (id: string, is: boolean) => void] {
  const [unreadable, setUnreadable] = useState<ReadonlySet<string>>(new Set())
  const tell = useCallback((id: string, is: boolean) => {
    setUnreadable((known) => {
      if (known.has(id) === is) return known
      const next = new Set(known)
      if (is) next.add(id)
      else next.delete(id)
      return next
    })
  }, [])
  return [unreadable, tell]
}

/** The stage and the sections of a hall with their fields. */
function Parts({
  room,
  form,
  change,
}: {
  room: RoomLayout
  form: HallDescription
  change: (next: HallDescription, tag?: string) => void
}) {
  const t = useTranslations("venues")
  const printed = withRowLabels(form)
  const labelsOf = (part: HallPart | undefined): string[] => part?.rows.map(({ label }) => label) ?? []
  return (
    <>
      <StageFields
        rowLabels={labelsOf(printed.stage)}
        stage={form.stage}
        makeKey={freshKey}
        onChange={(stage, tag = "") => {
          const { stage: _before, ...rest } = form
          change(stage ? { ...rest, stage } : rest, tag && `stage/${tag}`)
        }}
      />
      {form.sections.map((section, index) => (
        <SectionFields
          room={room}
          key={section.key}
          section={section}
          rowLabels={labelsOf(printed.sections[index])}
          index={index}
          makeKey={freshKey}
          onChange={(next, tag = "") =>
            change(
              { ...form, sections: form.sections.map((other) => (other.key === section.key ? next : other)) },
              tag && `${section.key}/${tag}`,
            )
          }
          onRemove={
            form.sections.length > 1
              ? () => change({ ...form, sections: form.sections.filter((other) => other.key !== section.key) })
              : undefined
          }
        />
      ))}
      <div>
        <Button
          disabled={form.sections.length >= 40}
          onClick={() => {
            const name = t("hall.section", { number: form.sections.length + 1 })
            change({ ...form, sections: [...form.sections, newSection(name)] })
          }}
        >
          {t("hall.addSection")}
        </Button>
      </div>
    </>
  )
}
