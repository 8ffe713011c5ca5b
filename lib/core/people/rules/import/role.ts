import { type Entry, isLine } from "./entry"

const ROLE = /^(常委会)?(常务)?副?(主任|主任委员|秘书长|委员|成员|组长|团长|召集人|联络员)$/
/** Unlike 主任, these are nobody's post at work. */
const NO_POST = /(委员|成员|召集人|联络员)$/

/** Whether a word can say what somebody is in a body or a meeting. */
const isRole = (word: string): boolean => ROLE.test(word)
const isNoPost = (word: string): boolean => NO_POST.test(word)

/**
 * Keeps a role that stands where a post is expected from replacing the post: 欧阳明华 副主任 says what he is in this list. Beside a
 * unit, 主任 is a post there, unless it is a part of the `stored` one. An empty post is filled. `inBody`: the word becomes the role.
 */
export function keepPost({ row, values, given }: Entry, stored: string, inBody: boolean): void {
  const { post: word, unit, duty } = values
  if (!isRole(word)) return
  const standsAlone = unit === "" || isNoPost(word)
  if (inBody && standsAlone) given.add("duty")
  if (inBody && standsAlone && duty === "") {
    values.duty = word
    row.show("duty", [word])
  }
  const stays = stored === "" ? inBody && isNoPost(word) : standsAlone || stored.split(/[、，,；;兼]/u).includes(word)
  if (!stays) return
  values.post = ""
  given.delete("post")
  row.show("post", [stored])
}

/**
 * Where a row has both 职务 and 工作单位及职务, the first is often a role, and the second is then the post. Whichever of them no field takes
 * is kept under its heading.
 */
export function takeBothPosts(entries: readonly Entry[], of: "event" | "body" | "directory"): void {
  for (const { row, values, given, kept, secondPost } of entries) {
    if (secondPost === "") continue
    const keep = (field: string, text: string): void => {
      const heading = row.source.columns.find(({ use }) => use === field)?.heading ?? ""
      kept.push({ heading, text })
      row.note(null, "part_kept", "note", { heading, text })
    }
    const word = values.post.replace(/\s/g, "")
    if (!isRole(word) || (values.unit !== "" && !isNoPost(word))) {
      if (![word, values.unit + word].includes(secondPost.replace(/\s/g, ""))) keep("unitAndPost", secondPost)
      continue
    }
    if (of === "body" && values.duty === "") values.duty = word
    if (values.duty === word) given.add("duty")
    else keep("post", word)
    values.post = secondPost
    row.show("post", [])
  }
}

/**
 * A body's list often heads its roles 职务. Where that column holds nothing but roles, it is read as the role in the body, so that
 * it does not replace people's posts. Beside a column of units, 主任 alone is a post there.
 */
export function takePostsAsRoles(entries: readonly Entry[]): void {
  const inColumn = entries.filter(
    ({ row }) => !isLine(row) && row.hasColumn("post") && !row.hasColumn("duty") && !row.values.unitAndPost,
  )
  const words = inColumn.map(({ values }) => values.post.replace(/\s/g, "")).filter(Boolean)
  const hasUnits = inColumn.some(({ row, given }) => given.has("unit") || row.hasColumn("unitAndPost"))
  if (words.length === 0 || !words.every(isRole) || (hasUnits && !words.some(isNoPost))) return
  for (const { row, values, given } of inColumn) {
    Object.assign(values, { duty: values.post.replace(/\s/g, ""), post: "" })
    given.add("duty").delete("post")
    row.show("post", [])
    row.show("duty", [values.duty])
  }
}
