"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { Callout } from "@/components/ui/panel"
import { candidateRange, legalSurplus, ownSurplus } from "@/lib/day/votes/rules/candidates"
import { isForDeputies } from "@/lib/day/votes/rules/offices"
import { type ElectionPost, OFFICES, ROUNDS } from "@/lib/day/votes/schema/election"
import { HiddenNames, NamesField, type PersonToPick } from "./names-field"

/** The post in another round. A preliminary vote remembers the round that it prepares. */
const inRound = (post: ElectionPost, round: ElectionPost["round"]): ElectionPost => ({
  ...post,
  round,
  shortlisted: undefined,
  candidates: [...(post.shortlisted ?? []), ...post.candidates],
  leadsTo: round === "preliminary" && (post.round === "byElection" || post.round === "again") ? post.round : undefined,
})

/** One post of a ballot, with its 差额 and its candidates. */
export function PostFields({
  given,
  at,
  people,
}: {
  given: ElectionPost
  at: number
  people: readonly PersonToPick[]
}) {
  const t = useTranslations("votes")
  const [post, setPost] = useState(given)
  const change = (part: Partial<ElectionPost>) => setPost({ ...post, ...part })
  const field = (name: keyof ElectionPost) => `setup.posts.${at}.${name}`
  const { candidates, outsiders = [], shortlisted, leadsTo } = post
  const surplus = ownSurplus(post)
  const legal = legalSurplus(post)
  const { most } = candidateRange(post)
  return (
    <>
      <FieldGroup legend={t("form.postNumber", { number: at + 1 })} least={190}>
        <TextField
          name={field("id")}
          label={t("form.post")}
          value={post.id}
          onChange={({ target }) => change({ id: target.value })}
          required
          maxLength={100}
        />
        <SelectField
          name={field("office")}
          label={t("form.office")}
          value={post.office}
          onChange={({ target }) => change({ office: OFFICES[target.selectedIndex] ?? post.office })}
        >
          {optionsFor(OFFICES, (office) => t(`office.${office}`))}
        </SelectField>
        <SelectField
          name={field("round")}
          label={t("form.round")}
          value={post.round}
          onChange={({ target }) => setPost(inRound(post, ROUNDS[target.selectedIndex] ?? post.round))}
        >
          {optionsFor(ROUNDS, (round) => t(`round.${round}`))}
        </SelectField>
        <TextField
          name={field("seats")}
          type="number"
          min={1}
          max={500}
          label={t("form.seats")}
          defaultValue={given.seats}
          onChange={({ target }) => change({ seats: target.valueAsNumber || 1 })}
          required
        />
        <TextField
          // A run-off does not show it, but hands it on to a further election.
          className={surplus === "none" ? "hidden" : undefined}
          name={field("surplus")}
          type="number"
          min={0}
          max={500}
          label={t("form.surplus")}
          hint={surplus === "required" ? t("form.surplusHint", legal) : t("form.surplusFree")}
          defaultValue={given.surplus}
          onChange={({ target }) => change({ surplus: target.value === "" ? undefined : target.valueAsNumber })}
          required={surplus === "required"}
        />
      </FieldGroup>
      {leadsTo ? <input type="hidden" name={field("leadsTo")} value={leadsTo} /> : null}
      <HiddenNames
        name={field("outsiders")}
        names={outsiders.filter((name) => candidates.includes(name) || shortlisted?.includes(name))}
      />
      {shortlisted ? (
        <NamesField
          name={field("shortlisted")}
          label={t("form.shortlisted")}
          hint=""
          people={people}
          names={shortlisted}
          onChange={(names) => change({ shortlisted: names })}
        />
      ) : null}
      <NamesField
        name={field("candidates")}
        label={t("ballot.candidate")}
        hint={t("form.candidatesHint")}
        people={people}
        names={candidates}
        onChange={(names) => change({ candidates: names })}
        onOutsider={
          isForDeputies(post)
            ? undefined
            : (name) => change({ candidates: [...candidates, name], outsiders: [...outsiders, name] })
        }
      />
      {post.round !== "preliminary" && candidates.length > most ? (
        <Callout
          tone="amber"
          title={t("form.needsPreliminary", { count: candidates.length, most })}
          action={
            <Button size="sm" onClick={() => setPost(inRound(post, "preliminary"))}>
              {t("form.toPreliminary")}
            </Button>
          }
        />
      ) : null}
    </>
  )
}
