import type { Job } from "@/lib/core/contracts/noun"
import { clock } from "@/lib/platform/clock"
import { fetchDueFeeds } from "./fetch"

export const jobs: readonly Job[] = [{ name: "neighbour_feeds", everySeconds: 60, run: () => fetchDueFeeds(clock.now) }]
