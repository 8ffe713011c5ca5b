import type { OwnWords } from "@/components/session/itinerary/own-words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { Badge } from "@/components/ui/badge"
import { Choice, Fold, Line, LongText, Send } from "@/components/ui/link-fields"
import {
  type BulletinPageData,
  type Delegation,
  type StoredBulletin,
  speakersOfBulletin,
} from "@/lib/follow-up/minutes/queries/bulletins"
import { LONGEST_NOTE } from "@/lib/follow-up/minutes/schema/bulletin"
import { MINUTES_LIMITS } from "@/lib/follow-up/minutes/schema/text"
import { listed } from "@/lib/kernel/listed"
import { wordsFor } from "@/lib/platform/messages"

type Common = { link: string; words: OwnWords; pageData: BulletinPageData }

/** Where a bulletin stands, and whom it names. */
function Standing({ words: { locale }, pageData, bulletin }: Common & { bulletin: StoredBulletin }) {
  const t = wordsFor(locale, "minutes")
  const { speakers, unknown } = speakersOfBulletin(pageData, bulletin)
  const { state, note } = bulletin
  return (
    <div className="mb-2 flex flex-col items-start gap-1 text-[0.9em]">
      <Badge mark tone={state === "confirmed" ? "pine" : "amber"}>
        {t(`bulletins.states.${state}`)}
      </Badge>
      {note ? <p className="m-0 break-words text-amber">{t("bulletins.returnedFor", { note })}</p> : null}
      {speakers.length > 0 ? (
        <p className="m-0 text-ink-2">
          {t("speakers", {
            names: listed(
              speakers.map(({ name }) => name),
              locale,
            ),
          })}
        </p>
      ) : null}
      {unknown.length > 0 ? (
        <p className="m-0 text-amber">{t("unknownSpeakers", { names: listed(unknown, locale) })}</p>
      ) : null}
    </div>
  )
}

/** The recorder's form for each day of the event. `openDay`: the one that is unfolded. */
export function RecorderPart({ delegation, openDay, ...common }: Common & { delegation: Delegation; openDay: string }) {
  const { link, words, pageData } = common
  const t = wordsFor(words.locale, "minutes")
  return (
    <section className="flex flex-col gap-2">
      <h2 className="m-0 font-semibold text-[1em]">{delegation.name}</h2>
      {pageData.days.map((day) => {
        const bulletin = pageData.bulletins.find((other) => other.groupId === delegation.id && other.day === day)
        const fields = { groupId: delegation.id, day, revision: bulletin?.revision ?? 0 }
        return (
          <Fold
            key={day}
            title={`${day} · ${t(`bulletins.states.${bulletin?.state ?? "none"}`)}`}
            open={day === openDay || bulletin?.state === "returned"}
          >
            {bulletin ? <Standing {...common} bulletin={bulletin} /> : null}
            <PostForm link={link} name="write-bulletin" to={`/bulletins?day=${day}`} fields={fields}>
              <LongText name="text" rows={12} label={t("bulletins.text")} value={bulletin?.text} />
              <p className="mt-0 mb-2 text-[0.85em] text-ink-2">
                {t("bulletins.textHint", { most: MINUTES_LIMITS.bulletin })} {bulletin ? t("bulletins.editLead") : null}
              </p>
              <Choice name="state" label={t("bulletins.then")} value="sent">
                <option value="sent">{t("bulletins.send")}</option>
                <option value="draft">{t("bulletins.keep")}</option>
              </Choice>
              <Send>{t("bulletins.submit")}</Send>
            </PostForm>
          </Fold>
        )
      })}
    </section>
  )
}

/** What the recorder has sent, for the head to confirm or return. */
export function HeadPart({ delegation, ...common }: Common & { delegation: Delegation }) {
  const { link, words, pageData } = common
  const t = wordsFor(words.locale, "minutes")
  const sent = pageData.bulletins
    .filter(({ groupId, state }) => groupId === delegation.id && state !== "draft")
    .reverse()
  if (sent.length === 0) return <p className="m-0">{t("bulletins.nothingSent", { delegation: delegation.name })}</p>
  return sent.map((bulletin) => {
    const { id: bulletinId, revision, state, day, text } = bulletin
    const form = { link, name: "answer-bulletin" } as const
    return (
      <section key={bulletinId} className="flex flex-col gap-2 rounded-lg border border-line bg-white p-3">
        <h2 className="m-0 font-semibold text-[1em]">{`${delegation.name} · ${day}`}</h2>
        <Standing {...common} bulletin={bulletin} />
        <p lang="zh-CN" className="m-0 whitespace-pre-wrap break-words">
          {text}
        </p>
        {state === "confirmed" ? null : (
          <PostForm {...form} fields={{ bulletinId, revision, answer: "confirmed" }}>
            <Send>{t("bulletins.confirm")}</Send>
          </PostForm>
        )}
        {state === "returned" ? null : (
          <Fold title={t("steps.return")}>
            <PostForm {...form} fields={{ bulletinId, revision, answer: "returned" }}>
              <Line name="note" label={t("steps.note")} value="" max={LONGEST_NOTE} required />
              <Send>{t("bulletins.submit")}</Send>
            </PostForm>
          </Fold>
        )}
      </section>
    )
  })
}
