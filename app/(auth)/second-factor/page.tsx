import type { Metadata } from "next"
import { redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { secondFactorOffer } from "@/lib/core/accounts/store/second-factor"
import { signedInUser } from "@/lib/platform/auth"
import { DisableForm } from "./disable-form"
import { EnableForm } from "./enable-form"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("accounts"))("secondFactor.title") }
}

export default async function SecondFactorPage() {
  const [user, shell] = await Promise.all([signedInUser(), getTranslations("shell")])
  if (!user) redirect("/sign-in?next=/second-factor")
  if (user.mustChangePassword) redirect("/change-password")
  if (user.hasSecondFactor) return <DisableForm />
  return <EnableForm offer={await secondFactorOffer(user, shell("product"))} must={user.mustAddSecondFactor} />
}
