import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { paperAddress } from "@/components/session/documents/paper-address"
import { PaperGaps } from "@/components/session/documents/paper-gaps"
import { ActionForm } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { CheckField, TextAreaField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { FileLink } from "@/components/ui/file-link"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import { Tabs } from "@/components/ui/tabs"
import { CATEGORIES } from "@/lib/core/people/schema"
import { gapsKey } from "@/lib/kernel/official/gaps"
import { onPaper } from "@/lib/kernel/paper-size"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { categoryWords } from "@/lib/session/documents/rules/paper"
import { awaitsPublishing, editionFor, printsOf } from "@/lib/workflows/handbook/queries/edition"
import { openGaps } from "@/lib/workflows/handbook/queries/open-gaps"
import { FIRST_PAGE } from "@/lib/workflows/handbook/rules/booklet"
import { MOST_NOTES, readersInput } from "@/lib/workflows/handbook/schema"
import { chooseHandbookAction } from "./actions"

export async function generateMetadata() {
  return { title: (await getTranslations("handbook"))("title") }
}

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<{ readers?: unknown }> }

export default async function HandbookPage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const readers = readersInput.catch("DEPUTY").parse((await searchParams).readers)
  const locale = await currentLocale()
  const edition = (await editionFor(actor, eventId, readers, { now: clock.now(), locale })) ?? notFound()
  const { event, paper, parts, laidOut } = edition
  const t = wordsFor(locale, "handbook")
  const address = (input: Record<string, string>): string => paperAddress(eventId, "handbook", { readers, ...input })
  const editions = CATEGORIES.filter(
    (other) => other === readers || paper.plan.people.some(({ category }) => category === other),
  )
  const isBehind = await awaitsPublishing(edition)
  const gaps = [...(isBehind ? [{ sentence: t("behind"), href: `/events/${eventId}/publish` }] : []), ...edition.gaps]
  const isMarked = paper.version !== null && (await openGaps(edition)).length > 0
  const acceptedGaps = gapsKey(edition.gaps)
  const prints = (await printsOf(edition, readers)).map(({ id, versionNumber, createdAt, userName, corrections }) => ({
    key: id,
    cells: [
      `${paper.t("version", { number: versionNumber })} · ${momentLabel(createdAt, event.zone, locale)} · ${userName}`,
      corrections.length > 0 ? (
        <FileLink key="slip" size="sm" href={address({ form: "erratum", since: id })}>
          {t("erratum.print", { count: corrections.length })}
        </FileLink>
      ) : (
        <Badge key="same" mark tone={isBehind ? "amber" : "pine"}>
          {t(isBehind ? "awaited" : "unchanged")}
        </Badge>
      ),
    ],
  }))
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t("lead", { ...onPaper("a5"), pages: laidOut.pages.length + FIRST_PAGE - 1 })}
        actions={
          <>
            <FileLink href={address({ form: "pages" })}>{t("pages", onPaper("a5"))}</FileLink>
            <FileLink href={address({ form: "booklet" })}>{t("booklet", onPaper("a4"))}</FileLink>
          </>
        }
      />
      <Tabs
        label={t("editions")}
        tabs={editions.map((other) => ({
          href: `/events/${eventId}/handbook?readers=${other}`,
          label: t("edition", { readers: categoryWords(paper, other) }),
          here: other === readers,
        }))}
      />
      <div className="flex flex-col gap-4">
        {paper.version === null ? <Callout tone="amber" title={t("unpublished")} /> : null}
        <PaperGaps gaps={gaps} />
        {isMarked ? (
          <Callout tone="amber" title={t("marked.title")}>
            <div className="flex flex-wrap gap-2 py-1">
              {(["pages", "booklet"] as const).map((form) => (
                <FileLink key={form} size="sm" href={address({ form, acceptedGaps })}>
                  {t(`marked.${form}`, onPaper(form === "pages" ? "a5" : "a4"))}
                </FileLink>
              ))}
            </div>
          </Callout>
        ) : null}
        <Panel title={t("contents")} aside={t("folding")} padded>
          <ol className="m-0 flex list-none flex-wrap gap-x-6 gap-y-1 p-0">
            {laidOut.contents.map(({ title, page }) => (
              <li key={page}>
                {title} <span className="text-ink-2">{t("onPage", { page })}</span>
              </li>
            ))}
          </ol>
        </Panel>
        <Panel title={t("prints")}>
          <List fixed label={t("prints")} columns={[t("print"), t("since")]} rows={prints} empty={t("noPrints")} />
        </Panel>
        {edition.mayChoose ? (
          <Panel title={t("choices")} aside={t("choicesLead")} padded>
            <ActionForm
              key={readers}
              action={chooseHandbookAction}
              fixed={{ eventId, offered: parts.map(({ key }) => key) }}
              submit={t("save")}
              done={t("saved")}
            >
              <FieldGroup legend={t("partsOn")} least={130}>
                {parts.map(({ key, title, on }) => (
                  <CheckField key={key} name="on[]" value={key} label={title} defaultChecked={on} />
                ))}
              </FieldGroup>
              <TextAreaField
                name="notes"
                label={t("notes")}
                hint={t("notesHint", { most: MOST_NOTES })}
                rows={8}
                defaultValue={edition.notes}
              />
            </ActionForm>
          </Panel>
        ) : null}
      </div>
    </>
  )
}
