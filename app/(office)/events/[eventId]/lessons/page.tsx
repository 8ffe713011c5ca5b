import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { ActionButton, ActionForm } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { PageHead } from "@/components/ui/page-head"
import { Callout, EmptyState, Panel } from "@/components/ui/panel"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { newId } from "@/lib/platform/new-id"
import { lessonPageData } from "@/lib/workflows/lessons/queries/page-data"
import { USUAL_LEAD } from "@/lib/workflows/lessons/rules/propose"
import type { Lesson } from "@/lib/workflows/lessons/schema"
import { carryLessonsAction, decideLessonAction } from "./actions"
import { LessonDialog } from "./lesson-dialog"

export async function generateMetadata() {
  return { title: (await getTranslations("lessons"))("title") }
}

const TONES = { open: "amber", kept: "pine", dropped: "neutral" } as const

async function LessonRow({ eventId, lesson }: { eventId: string; lesson: Lesson }) {
  const t = await getTranslations("lessons")
  const { source, key, text, cause, form, leadDays, state, carriedTo } = lesson
  const decide = (kept: boolean, label: string) => (
    <ActionButton
      size="sm"
      label={label}
      about={text}
      action={decideLessonAction}
      input={{ eventId, source, key, kept }}
    />
  )
  return (
    <li className="flex flex-wrap items-center gap-x-4 gap-y-2 border-line-2 border-b px-4 py-2.5 last:border-b-0">
      <div className="min-w-0 flex-1 basis-64 break-words">
        <Badge mark tone={TONES[state]} className="mr-2">
          {t(`states.${carriedTo ? "carried" : state}`)}
        </Badge>
        {text}
        <span className="block text-ink-2 text-sm">
          {[t(`sources.${source}`), cause, t(`forms.${form}`), t("before", { count: leadDays })]
            .filter(Boolean)
            .join(" · ")}
        </span>
      </div>
      {carriedTo ? (
        <LinkButton size="sm" href={`/events/${carriedTo.id}/tasks`}>
          {t("openTasks")}
        </LinkButton>
      ) : (
        <div className="flex flex-wrap gap-2">
          {state === "kept" ? null : decide(true, t("keep"))}
          <LessonDialog eventId={eventId} lesson={lesson} />
          {state === "dropped" ? null : decide(false, t(source === "own" ? "delete" : "drop"))}
        </div>
      )}
    </li>
  )
}

export default async function LessonsPage({ params }: { params: Promise<{ eventId: string }> }) {
  const { eventId } = await params
  const pageData = await lessonPageData(await requireActor(), eventId, {
    now: clock.now(),
    locale: await currentLocale(),
  })
  if (!pageData) notFound()
  const t = await getTranslations("lessons")
  const { lessons, targets, nextId, earlier } = pageData
  const kept = lessons.filter(({ state }) => state === "kept")
  const open = lessons.filter(({ state }) => state === "open").length
  const count = kept.filter(({ carriedTo }) => !carriedTo).length
  const blank = {
    source: "own",
    key: newId(),
    text: "",
    cause: "",
    area: "logistics",
    form: "check",
    leadDays: USUAL_LEAD,
  } as const
  return (
    <>
      <PageHead title={t("title")} lead={t("lead")} actions={<LessonDialog eventId={eventId} lesson={blank} />} />
      <div className="grid gap-4">
        {earlier.map(({ id, title, count: waiting }) => (
          <Callout
            key={id}
            title={t("earlier", { title, count: waiting })}
            action={
              <ActionButton
                label={t("carry")}
                about={title}
                action={carryLessonsAction}
                input={{ eventId: id, toId: eventId }}
                done={t("carried", { count: waiting })}
              />
            }
          />
        ))}
        <Panel title={t("ofThis")} aside={lessons.length > 0 ? t("tally", { open, kept: kept.length }) : null}>
          {lessons.length === 0 ? (
            <EmptyState title={t("none")}>{t("noneBody")}</EmptyState>
          ) : (
            <ul className="m-0 list-none p-0">
              {lessons.map((lesson) => (
                <LessonRow key={`${lesson.source} ${lesson.key}`} eventId={eventId} lesson={lesson} />
              ))}
            </ul>
          )}
        </Panel>
        {count > 0 ? (
          <Panel title={t("toNext", { count })} padded>
            {targets.length === 0 ? (
              <p className="m-0 text-ink-2">{t("noNext")}</p>
            ) : (
              <ActionForm
                action={carryLessonsAction}
                fixed={{ eventId }}
                submit={t("carry")}
                done={t("carried", { count })}
              >
                <SelectField name="toId" label={t("next")} hint={t("nextHint")} defaultValue={nextId} required>
                  <option value="">{t("choose")}</option>
                  {namedOptions(targets)}
                </SelectField>
              </ActionForm>
            )}
          </Panel>
        ) : null}
      </div>
    </>
  )
}
