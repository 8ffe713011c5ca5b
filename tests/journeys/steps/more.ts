import type { Locator, Page } from "playwright-core"

/** The link or button of this name in a "More" dropdown, which is opened if it is closed. */
export async function underMore(scope: Page | Locator, name: string | RegExp): Promise<Locator> {
  const dropdown = scope.locator("details.more").filter({ hasText: name }).first()
  if ((await dropdown.getAttribute("open")) === null) await dropdown.locator("> summary").click()
  return dropdown.getByRole("link", { name }).or(dropdown.getByRole("button", { name })).first()
}

export const clickUnderMore = async (scope: Page | Locator, name: string | RegExp): Promise<void> =>
  (await underMore(scope, name)).click()

/** Expands the optional fields of the forms in this scope. */
export async function openMoreFields(scope: Page | Locator): Promise<void> {
  await scope.locator("[data-more-fields]:visible").first().waitFor()
  const closed = scope.locator("[data-more-fields]:not([open]) > summary:visible")
  while ((await closed.count()) > 0) await closed.first().click()
}
