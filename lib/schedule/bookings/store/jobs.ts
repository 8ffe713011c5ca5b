import type { Job } from "@/lib/core/contracts/noun"
import { log } from "@/lib/platform/log"
import { freeUnusedRooms } from "./free-unused"

export const jobs: readonly Job[] = [
  {
    name: "release_round",
    everySeconds: 60,
    async run(now) {
      const released = await freeUnusedRooms(now)
      if (released > 0) log.info("rooms.freed", { released })
    },
  },
]
