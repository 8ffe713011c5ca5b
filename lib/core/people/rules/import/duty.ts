import type { Category } from "../../schema"

const IN_DELEGATION = /^兼?任?(?:.{0,12}代表团)?(副?团长)$/u
const IN_WORK_GROUP = /^兼?任?((?:正|副|常务副)?(?:组长|召集人|联络员))$/u

/** The duty in the delegation or work group that a whole text names; "" for any other text, such as 某部团长. */
export const dutyNamed = (text: string, category: Category): string =>
  (category === "STAFF" ? IN_WORK_GROUP : IN_DELEGATION).exec(text.trim())?.[1] ?? ""

const BEHIND = /^(.*?\S)\s*(?:[（(【[]([^()（）【】[\]]+)[)）】\]]|[、，,；;兼]\s*([^、，,；;兼]+))$/u

/** 街道办主任（团长）, 镇长、代表团副团长 → the post without the duty, and the duty. Other posts stay whole. */
export function dutyBehind(post: string, category: Category): { post: string; duty: string } {
  const [, before = "", inBrackets, last = ""] = BEHIND.exec(post) ?? []
  const duty = dutyNamed(inBrackets ?? last, category)
  return duty === "" ? { post, duty } : { post: before.replace(/[、，,；;]$/u, ""), duty }
}
