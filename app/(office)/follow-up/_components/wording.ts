import { useLocale, useTranslations } from "next-intl"
import type { Wording } from "@/lib/follow-up/follow-up/rules/words"

export const PAPERS = "/follow-up/paper"

export const useWording = (today: string): Wording => ({ t: useTranslations("followUp"), locale: useLocale(), today })
