"use client"

import { useTranslations } from "next-intl"
import type { Announced } from "@/lib/workflows/small-meetings/store/announce"

/** What became of a notice after a press, as a sentence. */
export function useAnnouncedWords(): (announced: Announced) => string {
  const t = useTranslations("smallMeetings.notice")
  return ({ people, checkerName }) =>
    checkerName ? t("wentToChecker", { name: checkerName }) : people > 0 ? t("wentOut", { count: people }) : t("saved")
}
