import type { FieldName } from "../../schema/fields"
import type { ParsedRow } from "./row"

const ROLE = /^(常委会)?(常务)?副?(主任|主任委员|秘书长|委员|成员|组长|团长|召集人|联络员)$/
/** Unlike 主任, these are nobody's post at work. */
const NO_POST = /(委员|成员|召集人|联络员)$/

/** Whether a word can say what somebody is in a body or a meeting. */
export const isRole = (word: string): boolean => ROLE.test(word)
export const isNoPost = (word: string): boolean => NO_POST.test(word)

/**
 * Keeps a role that stands where a post is expected from replacing the post: 欧阳明华 副主任 says what he is in this list. Beside a
 * unit, 主任 is a post there, unless it is a part of the `stored` one. An empty post is filled. `inBody`: the word becomes the role.
 */
export function keepPost(row: ParsedRow, stored: string, inBody: boolean): void {
  const { post: word, unit, duty } = row.values
  if (!isRole(word)) return
  const standsAlone = unit === "" || isNoPost(word)
  const given = new Set<FieldName>(row.given)
  if (inBody && standsAlone && duty === "") row.values.duty = word
  if (inBody && standsAlone) given.add("duty")
  const stays = stored === "" ? inBody && isNoPost(word) : standsAlone || stored.split(/[、，,；;兼]/u).includes(word)
  if (stays) {
    row.values.post = ""
    given.delete("post")
  }
  row.given = given
}
