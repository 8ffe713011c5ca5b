-- What is reported by a link about a follow-up item or a veteran is logged under the holder's name, which erasure takes out too.
CREATE OR REPLACE FUNCTION audit_erase(ids bigint[], digests bytea[], pseudonym text) RETURNS bigint LANGUAGE sql SECURITY DEFINER
SET search_path = pg_catalog, public, pg_temp AS $$
  WITH gone AS (
    UPDATE "AuditEntry" e
    SET erased = one.digest, salt = NULL, address = NULL, before = NULL, "after" = NULL, "subjectTitle" = pseudonym,
      "actorName" = CASE WHEN e."actorId" LIKE 'link:%'
        OR e."actorId" = 'system' AND e."actorName" <> 'system' AND e.action ~ '^(follow_up|veterans)[.]'
        THEN pseudonym ELSE e."actorName" END
    FROM unnest(ids, digests) AS one(id, digest)
    WHERE e.id = one.id AND e.erased IS NULL AND one.digest IS NOT NULL
    RETURNING 1
  ), told AS (
    INSERT INTO "AuditEntry" ("actorId", "actorName", action, "subjectKind", "subjectId", "subjectTitle", "after")
    SELECT 'system', 'system', 'audit.erase', 'audit', 'audit', pseudonym, jsonb_build_object('count', counted.n)
    FROM (SELECT count(*) AS n FROM gone) counted WHERE counted.n > 0
  )
  SELECT count(*) FROM gone
$$;
