import { PAGE_SIZE } from "../schema/inputs"

/** Which rows a page of a list has. A page beyond the end is the last one. */
export function pageOf(
  total: number,
  asked: number,
  size: number = PAGE_SIZE,
): { total: number; page: number; pages: number; skip: number; take: number } {
  const pages = Math.max(1, Math.ceil(total / size))
  const page = Math.min(asked, pages)
  return { total, page, pages, skip: (page - 1) * size, take: size }
}
