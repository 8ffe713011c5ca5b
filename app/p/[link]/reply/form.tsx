import type { ReactElement } from "react"
import { AnswerFields, Group } from "@/app/_link/reply-fields"
import { Send, Tick } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { dayText, type Words } from "@/lib/core/guest-list/rules/words"
import { listed } from "@/lib/kernel/listed"
import type { ReplyPage } from "@/lib/workflows/personal-page/store/reply"

/** The form, which works without scripts. After the deadline it shows the answers and cannot be sent. */
export function OwnReplyForm({ link, page, words }: { link: string; page: ReplyPage; words: Words }): ReactElement {
  const { own, form, isOpen } = page
  const { t, locale } = words
  const others = page.partners.filter(({ isAnsweredFor }) => !isAnsweredFor).map(({ name }) => name)
  return (
    <LinkForm name="reply" action={`/p/${link}/reply`}>
      {page.position > 0 || page.isFull ? (
        <p className="m-0 mb-3 rounded-lg border border-amber bg-amber-soft px-3 py-2">
          {page.position > 0 ? t("own.waitingForEvent", { position: page.position }) : t("own.eventFull")}
        </p>
      ) : null}
      <fieldset disabled={!isOpen} className="m-0 min-w-0 border-0 p-0">
        <Group title={t("own.comes", { name: own.name })}>
          {(["COMING", "DECLINED"] as const).map((reply) => (
            <Tick
              key={reply}
              isOneOf
              name="reply"
              value={reply}
              isTicked={own.reply === reply || own.reply === (reply === "DECLINED" ? "ASKED" : "WAITING")}
            >
              {t(`own.${reply}`)}
            </Tick>
          ))}
          {others.length > 0 ? (
            <small className="block text-ink-2">{t("own.partner.others", { names: listed(others, locale) })}</small>
          ) : null}
        </Group>
        <AnswerFields page={page} words={words} />
        {isOpen ? <Send>{t("own.save")}</Send> : null}
      </fieldset>
      <p className="text-ink-2">
        {isOpen ? form.lastDay && t("own.until", { day: dayText(form.lastDay, locale) }) : t("own.closed")}
      </p>
    </LinkForm>
  )
}
