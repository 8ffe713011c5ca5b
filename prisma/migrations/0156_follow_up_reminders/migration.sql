ALTER TABLE "FollowUpItem" RENAME COLUMN "told" TO "remindedAt";
