import type { ComponentType } from "react"

/** The pages that work without a network, by the name that their route gives to `offlinePage`. Each has a folder here. */
export const OFFLINE_PAGES: Readonly<Record<string, () => Promise<ComponentType>>> = {
  driver: async () => (await import("./driver/page")).DriverPage,
  team: async () => (await import("./team/page")).TeamPage,
  bus: async () => (await import("./bus/page")).BusPage,
  copies: async () => (await import("./copies/page")).CopiesPage,
}
