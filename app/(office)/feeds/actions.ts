"use server"

import { refresh } from "next/cache"
import { feedSubject, revokeFeedInput } from "@/lib/core/accounts/schema/feeds"
import { createFeedLink, revokeFeedLink } from "@/lib/core/accounts/store/feed-links"
import { formAction } from "@/lib/platform/action"

export const createFeedAction = formAction("feed.create", feedSubject, createFeedLink, () => refresh())
export const revokeFeedAction = formAction("feed.revoke", revokeFeedInput, revokeFeedLink, () => refresh())
