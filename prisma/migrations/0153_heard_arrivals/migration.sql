-- A ride now names its arrival. For somebody who heard of it without one, the arrival alone is no news.
UPDATE "HeardFact" SET value = value || '{"minorValues": ["arrives"]}'
WHERE part = 'cars' AND "toldAt" IS NULL AND value->'sentence'->>'key' IN ('mail.ride', 'mail.doorRide');
