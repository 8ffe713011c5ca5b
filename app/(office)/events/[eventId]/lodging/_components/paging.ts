const PER_PAGE = 100

/** The items on the page that an address asks for, or on the nearest that there is. */
export function pageOf<Item>(items: readonly Item[], asked: unknown): { shown: Item[]; page: number; pages: number } {
  const pages = Math.max(1, Math.ceil(items.length / PER_PAGE))
  const page = Math.min(pages, Math.max(1, Math.floor(Number(asked)) || 1))
  return { shown: items.slice((page - 1) * PER_PAGE, page * PER_PAGE), page, pages }
}
