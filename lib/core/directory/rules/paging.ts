import { PAGE_SIZE } from "../schema/inputs"

/** Which rows a page of a list has. A page beyond the end is the last one. */
export function pageOf(
  total: number,
  asked: number,
): { total: number; page: number; pages: number; skip: number; take: number } {
  const pages = Math.max(1, Math.ceil(total / PAGE_SIZE))
  const page = Math.min(asked, pages)
  return { total, page, pages, skip: (page - 1) * PAGE_SIZE, take: PAGE_SIZE }
}
