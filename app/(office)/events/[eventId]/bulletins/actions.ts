"use server"

import { refresh } from "next/cache"
import { answerBulletinAsk, recorderAsk, writeBulletinAsk } from "@/lib/follow-up/minutes/schema/bulletin"
import { answerBulletin, appointRecorder, writeBulletin } from "@/lib/follow-up/minutes/store/bulletins"
import { timedAction } from "@/lib/platform/action"

const again = () => refresh()

export const appointRecorderAction = timedAction("bulletin.recorder", recorderAsk, appointRecorder, again)
export const writeBulletinAction = timedAction("bulletin.update", writeBulletinAsk, writeBulletin, again)
export const answerBulletinAction = timedAction("bulletin.confirm", answerBulletinAsk, answerBulletin, again)
