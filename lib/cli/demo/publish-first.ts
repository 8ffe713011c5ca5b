import type { Actor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { checkVersion } from "@/lib/workflows/publishing/store/check"
import { publishVersion } from "@/lib/workflows/publishing/store/publish"
import { proposeVersion } from "@/lib/workflows/review/store/submit"
import { must } from "./must"

/** Version 1 of the sample: proposed by the organiser, checked by a second person, published. */
export async function publishFirstVersion(
  organiser: Actor,
  checker: Actor,
  eventId: string,
  now: Date = clock.now(),
): Promise<void> {
  const { versionId } = must("proposal", await proposeVersion(organiser, eventId, "第一版", now))
  must("check", await checkVersion(checker, versionId, now))
  must("publication", await publishVersion(organiser, versionId, now))
}
