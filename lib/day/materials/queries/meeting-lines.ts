import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { wordsFor } from "@/lib/platform/messages"
import type { MaterialPart } from "../checks"
import { mayKeepCopies, maySeeMaterials } from "../policy"
import { countLacking, isMissing } from "../rules/standing"
import { returnMeetingOf } from "../rules/times"
import { labelOf, materialPath } from "../rules/words"

/** The papers of the meeting, and afterwards each paper whose numbered copies come back at it. */
export function meetingLines(
  { actor, membership, event, meeting, locale, phase }: MeetingInput,
  { materials, plan, presence }: MaterialPart,
): MeetingLine[] {
  const t = wordsFor(locale, "materials")
  const own = materials.filter(({ meetingId }) => meetingId === meeting.id)
  const done = own.filter(({ state }) => state === "handedOut").length
  const lacking = done === own.length ? countLacking(own, { ...plan, presence }) : 0
  const maySee = maySeeMaterials(actor, membership)
  const papers: MeetingLine = {
    stage: "before",
    order: 50,
    area: "materials",
    label: t("title"),
    text:
      own.length === 0
        ? t("onPage.none")
        : lacking > 0
          ? t("onPage.lacking", { count: lacking })
          : t("onPage.papers", { count: own.length, done }),
    state: own.length === 0 ? "none" : lacking > 0 ? "attention" : done === own.length ? "done" : "open",
    action: maySee ? { label: t("open"), href: `/events/${event.id}/materials?meeting=${meeting.id}` } : null,
  }
  const returns = materials
    .filter((material) => material.copies.length > 0 && returnMeetingOf(material, plan)?.id === meeting.id)
    .filter(() => maySee || mayKeepCopies(actor, membership))
    .map((material): MeetingLine => {
      const out = material.copies.filter(({ outAt }) => outAt !== null).length
      const missing = material.copies.filter(isMissing).length
      return {
        stage: "after",
        order: 10,
        area: "materials",
        label: t("desk.title.back"),
        text: t("onPage.copies", { title: labelOf(material), out, missing }),
        state: out === 0 ? "none" : missing === 0 ? "done" : phase === "closed" ? "attention" : "open",
        says: ["copies_not_returned"],
        action: { label: t("open"), href: materialPath(material) + (maySee ? "" : "/copies") },
      }
    })
  return [papers, ...returns]
}
