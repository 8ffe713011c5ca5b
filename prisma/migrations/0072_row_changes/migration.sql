-- CreateTable
CREATE TABLE "RowChange" (
    "id" BIGSERIAL NOT NULL,
    "transactionId" BIGINT NOT NULL,
    "tableName" TEXT NOT NULL,
    "was" JSONB,
    "becomes" JSONB,

    CONSTRAINT "RowChange_pkey" PRIMARY KEY ("id")
);

-- While a transaction records an undo step, every row that it changes is noted here, also those that a foreign key takes along.
CREATE FUNCTION note_row() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO "RowChange" ("transactionId", "tableName", was, becomes) VALUES (txid_current(), TG_TABLE_NAME, to_jsonb(OLD), to_jsonb(NEW));
  RETURN NULL;
END $$;

-- A migration that adds a table calls this for it.
CREATE FUNCTION note_rows_of(noted text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format($sql$CREATE TRIGGER note_row AFTER INSERT OR UPDATE OR DELETE ON %I FOR EACH ROW
    WHEN (current_setting('huiwu.noting', true) = 'on') EXECUTE FUNCTION note_row()$sql$, noted);
END $$;

-- Undo never brings back a log, a message, an account or a link.
SELECT note_rows_of(tablename) FROM pg_tables WHERE schemaname = 'public' AND tablename NOT LIKE '\_%' AND tablename NOT IN (
  'RowChange', 'Step', 'AuditSeal', 'BackupRun', 'ApiChange', 'ApiCall',
  'OutboxMessage', 'Notice', 'NoticeRecipient', 'Invitation', 'WebhookDelivery', 'ChannelLookup',
  'User', 'Session', 'SignInAttempts', 'ClaimToken', 'ApiToken',
  'FeedLink', 'PersonalLink', 'StandingLink', 'KnownLink', 'LinkUse'
);
