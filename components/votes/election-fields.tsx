"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { enumerated } from "@/lib/kernel/listed"
import {
  BALLOT_COLOURS,
  type ElectionPost,
  type ElectionSetup,
  type KeptElection,
  OFFICES,
  ROUNDS,
} from "@/lib/votes/schema/election"

type Props = {
  title: string
  colour: KeptElection["colour"]
  setup?: ElectionSetup
  blocks: readonly { id: string; title: string }[]
}
const NEW_POST: ElectionPost = { id: "", office: "chief", round: "first", seats: 1, candidates: [] }

/** Posts with their candidates, who watches and counts, and the box of each block of seats. */
export function ElectionFields({ title, colour, setup, blocks }: Props) {
  const t = useTranslations("votes")
  const [posts, setPosts] = useState((setup?.posts ?? [NEW_POST]).map((post, key) => ({ ...post, key })))
  return (
    <>
      <FieldGroup least={300}>
        <TextField name="title" label={t("form.title")} defaultValue={title} required maxLength={100} />
        <SelectField name="colour" label={t("form.colour")} defaultValue={colour}>
          {optionsFor(BALLOT_COLOURS, (choice) => t(`colour.${choice}`))}
        </SelectField>
      </FieldGroup>
      {posts.map((post, at) => (
        <div key={post.key} className="flex flex-col gap-2 rounded-md border border-line p-3">
          <FieldGroup legend={t("form.postNumber", { number: at + 1 })} least={180}>
            <TextField
              name={`setup.posts.${at}.id`}
              label={t("form.post")}
              defaultValue={post.id}
              required
              maxLength={100}
            />
            <SelectField name={`setup.posts.${at}.office`} label={t("form.office")} defaultValue={post.office}>
              {optionsFor(OFFICES, (office) => t(`office.${office}`))}
            </SelectField>
            <SelectField name={`setup.posts.${at}.round`} label={t("form.round")} defaultValue={post.round}>
              {optionsFor(ROUNDS, (round) => t(`round.${round}`))}
            </SelectField>
            <TextField
              name={`setup.posts.${at}.seats`}
              type="number"
              min={1}
              max={500}
              label={t("form.seats")}
              defaultValue={post.seats}
              required
            />
          </FieldGroup>
          <TextAreaField
            name={`setup.posts.${at}.candidates`}
            data-lines
            rows={2}
            label={t("ballot.candidate")}
            hint={t("form.candidatesHint")}
            defaultValue={enumerated(post.candidates)}
            required
          />
          {posts.length > 1 ? (
            <Button size="sm" className="self-start" onClick={() => setPosts(posts.filter((other) => other !== post))}>
              {t("form.removePost")}
            </Button>
          ) : null}
        </div>
      ))}
      <Button
        className="self-start"
        disabled={posts.length >= 12}
        onClick={() => setPosts([...posts, { ...NEW_POST, key: (posts.at(-1)?.key ?? 0) + 1 }])}
      >
        {t("form.addPost")}
      </Button>
      <FieldGroup least={240}>
        {(["tellers", "chiefTellers", "counters"] as const).map((role) => (
          <TextAreaField
            key={role}
            name={`setup.${role}`}
            data-lines
            label={t(role)}
            hint={t(`form.${role}`)}
            defaultValue={enumerated(setup?.[role] ?? [])}
          />
        ))}
      </FieldGroup>
      {blocks.length > 0 ? (
        <FieldGroup legend={t("form.boxes")} least={180}>
          {blocks.map(({ id, title: label }, at) => (
            <TextField
              key={id}
              name={`setup.boxOfBlock.${id}`}
              type="number"
              min={1}
              max={40}
              required
              label={label}
              defaultValue={setup?.boxOfBlock[id] ?? at + 1}
            />
          ))}
        </FieldGroup>
      ) : null}
    </>
  )
}
