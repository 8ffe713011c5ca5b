"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, type ReactNode, useState } from "react"
import { OverLimitNotes } from "@/components/core/notices/over-limit"
import { SelectField, TextField } from "@/components/ui/field"
import { EmptyState, Panel } from "@/components/ui/panel"
import { useList } from "@/components/ui/use-list"
import { MailFrame } from "@/components/workflows/mailings/mail-frame"
import type { Messages, MessageText } from "@/lib/workflows/review/schema"

/** `instead`: why there are no messages to show. `name`: whose messages are looked for. */
type Props = {
  messages: Messages | null
  instead: string
  name: string
  onName: (name: string) => void
  actions?: ReactNode
  /** Stands above the messages, which can be long. */
  children?: ReactNode
}

function PlainText({ shown }: { shown: MessageText }): ReactElement {
  const t = useTranslations("review")
  const channels = useTranslations("channels")
  return (
    <>
      {shown.subject ? (
        <p className="m-0">
          <span className="block text-[14px] text-ink-2">{t("subject")}</span>
          <b className="font-semibold">{shown.subject}</b>
        </p>
      ) : null}
      <p
        className="m-0 whitespace-pre-line break-words rounded-md border border-line bg-paper-2 px-3 py-2"
        style={{ overflowWrap: "anywhere" }}
      >
        {shown.text || channels("reasons.field_missing")}
      </p>
    </>
  )
}

function Texts({
  messages: { texts, more },
  name,
  onName,
}: Pick<Props, "name" | "onName"> & { messages: Messages }): ReactElement {
  const t = useTranslations("review")
  const channels = useTranslations("channels")
  const [index, setIndex] = useState(0)
  const shown = texts[index] ?? texts[0]
  return (
    <>
      {more > 0 || name !== "" || texts.some(({ count }) => count > 1 && texts.length > 1) ? (
        <TextField
          type="search"
          label={t("findReader")}
          hint={more > 0 ? t("moreTexts", { count: more }) : undefined}
          maxLength={50}
          value={name}
          onChange={(event) => onName(event.target.value)}
        />
      ) : null}
      {shown ? (
        <>
          <SelectField
            label={t("readers")}
            value={texts.indexOf(shown)}
            onChange={(event) => setIndex(Number(event.target.value))}
          >
            {texts.map((text, at) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: namesakes may get different texts
              <option key={at} value={at}>
                {t("readersOf", {
                  name: text.name,
                  others: text.count - 1,
                  how: text.channel ? channels(`kinds.${text.channel}`) : t("passedOn"),
                })}
              </option>
            ))}
          </SelectField>
          {shown.mail ? <MailFrame mail={shown.mail} /> : <PlainText shown={shown} />}
          {shown.hasEntry ? <p className="m-0 text-[14px] text-ink-2">{t("withEntry")}</p> : null}
        </>
      ) : (
        <p className="m-0 text-ink-2">{t("noReader")}</p>
      )}
    </>
  )
}

/** The messages word for word, and how they reach their readers. */
export function MessagesPanel({ messages, instead, name, onName, actions, children }: Props): ReactElement {
  const t = useTranslations("review")
  const channels = useTranslations("channels")
  const list = useList()
  const { byHand = 0, byHandNames = [], sms } = messages ?? {}
  return (
    <Panel title={t("words")} actions={actions} padded>
      <div className="flex flex-col gap-3">
        {children}
        {messages && messages.people > 0 ? (
          <>
            <div className="text-[14px] text-ink-2">
              {messages.channels.map(({ channel, count }) => (
                <p key={channel} className="m-0">
                  {t("byChannel", { channel: channels(`kinds.${channel}`), count })}
                </p>
              ))}
              {sms && (sms.segments > 0 || Number(sms.most) > 0) ? (
                <p className="m-0">{channels("cost", sms)}</p>
              ) : null}
              {byHand > 0 ? (
                <p className="m-0">
                  {t("byHand", { names: list(byHandNames), count: byHand, more: byHand - byHandNames.length })}
                </p>
              ) : null}
            </div>
            <OverLimitNotes limits={messages.overLimit} />
            <Texts messages={messages} name={name} onName={onName} />
          </>
        ) : (
          <EmptyState title={messages ? t("nobodyTold") : instead} />
        )}
      </div>
    </Panel>
  )
}
