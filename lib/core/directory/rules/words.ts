import type { Say } from "next-intl"
import type { BodyHead, BodyMemberRow } from "../schema/body"

/** A body's name in a list of choices, with its term unless the name says it. */
export const bodyTitle = ({ name, term }: Pick<BodyHead, "name" | "term">): string =>
  name.includes(term) ? name : `${name} ${term}`

/** A member's days in words; "" for somebody who has been a member from the start and still is. */
export function timeOfMember(
  { fromDay: from, untilDay: until }: Pick<BodyMemberRow, "fromDay" | "untilDay">,
  t: Say<"directory">,
): string {
  if (until === null) return from === "" ? "" : t("member.since", { from })
  return from === "" ? t("member.upTo", { until }) : t("member.between", { from, until })
}
