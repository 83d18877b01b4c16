-- The row without a document comes first. For such a row PostgreSQL 18.6 repeats the ON EMPTY or
-- ON ERROR of the row before it.
CREATE TABLE parcel (id int PRIMARY KEY, doc jsonb);
INSERT INTO parcel VALUES (0, NULL), (1, '{"kg": 2, "to": "Oslo", "tags": ["a", "b"], "sent": "2031-02-03T10:00:00Z"}'), (2, '{"kg": 2.5, "to": null, "tags": ["c"]}'), (3, '{"kg": [1], "tags": []}');

-- section: JSON_EXISTS
SELECT id, JSON_EXISTS(doc, '$.to'), JSON_EXISTS(doc, 'strict $.to' UNKNOWN ON ERROR), JSON_EXISTS(doc, '$.kg ? (@ > $min)' PASSING id AS min) FROM parcel ORDER BY id;
SELECT JSON_EXISTS(doc, 'strict $.to' ERROR ON ERROR) FROM parcel;
SELECT JSON_EXISTS(doc, '$missing') FROM parcel;
SELECT JSON_EXISTS(doc, '$' NULL ON ERROR) FROM parcel;
SELECT JSON_EXISTS(doc, id) FROM parcel;
SELECT JSON_EXISTS(id, '$') FROM parcel;
SELECT JSON_EXISTS('no json', '$');

-- section: JSON_VALUE
SELECT id, JSON_VALUE(doc, '$.to'), JSON_VALUE(doc, '$.to' DEFAULT 'home' ON EMPTY), JSON_VALUE(doc, '$.kg' RETURNING int), JSON_VALUE(doc, '$.kg' RETURNING int DEFAULT -1 ON ERROR), JSON_VALUE(doc, '$.to' RETURNING varchar(2)), JSON_VALUE(doc, '$.kg > 2') FROM parcel ORDER BY id;
SELECT JSON_VALUE('"Oslo"', '$' RETURNING jsonb);
SELECT JSON_VALUE(doc, '$.no' RETURNING int DEFAULT 1 ON EMPTY) FROM parcel WHERE id = 1;
SELECT JSON_VALUE(doc, '$.no' RETURNING int DEFAULT 2 ON EMPTY) FROM parcel WHERE id = 2;
SELECT JSON_VALUE(doc, '$.kg' RETURNING int ERROR ON ERROR) FROM parcel WHERE id = 2;
SELECT JSON_VALUE(doc, '$.kg' ERROR ON ERROR) FROM parcel WHERE id = 3;
SELECT JSON_VALUE(doc, '$.tags[*]' ERROR ON ERROR) FROM parcel WHERE id = 1;
SELECT JSON_VALUE(doc, '$.no' ERROR ON EMPTY NULL ON ERROR) FROM parcel WHERE id = 1;
SELECT JSON_VALUE(doc, '$' DEFAULT id + 1 ON EMPTY) FROM parcel;
SELECT JSON_VALUE(doc, '$' DEFAULT (SELECT 1) ON EMPTY) FROM parcel;
SELECT JSON_VALUE(doc, '$' RETURNING date DEFAULT 1 ON EMPTY) FROM parcel;
SELECT JSON_VALUE(doc, '$' RETURNING text FORMAT JSON) FROM parcel;
SELECT JSON_VALUE(doc, '$' RETURNING record) FROM parcel;
CREATE SEQUENCE label;
SELECT id, JSON_VALUE(doc, '$.sent' DEFAULT nextval('label') ON EMPTY) FROM parcel ORDER BY id;
SET TimeZone = 'Asia/Tokyo';
SELECT JSON_VALUE(doc, '$.sent' RETURNING timestamptz), JSON_VALUE(doc, '$.sent.datetime()'), JSON_VALUE(doc, '$.sent.time()'), JSON_VALUE(doc, '$at' PASSING timestamptz '2031-01-01 00:00Z' AS at) FROM parcel WHERE id = 1;
RESET TimeZone;
CREATE DOMAIN light AS numeric NOT NULL CHECK (VALUE <= 2);
SELECT id, JSON_VALUE(doc, '$.kg' RETURNING light DEFAULT 0 ON ERROR) FROM parcel ORDER BY id;
SELECT JSON_VALUE(doc, '$.kg' RETURNING light ERROR ON ERROR) FROM parcel WHERE id = 2;
SELECT JSON_VALUE(doc, '$.kg' RETURNING light) FROM parcel WHERE id = 2;
PREPARE by_varchar(varchar, varchar, varchar) AS SELECT JSON_VALUE($1, $2 PASSING $3 AS name RETURNING int);
EXECUTE by_varchar('[{"k": "x", "n": 4}]', '$[*] ? (@.k == $name).n', 'x');
PREPARE untyped AS SELECT JSON_QUERY($1, $2 PASSING $3 AS name);
EXECUTE untyped('1', '$name', '5');

-- section: JSON_QUERY
SELECT id, JSON_QUERY(doc, '$.tags[*]'), JSON_QUERY(doc, '$.tags[*]' WITH WRAPPER EMPTY ON EMPTY), JSON_QUERY(doc, '$.tags[*]' WITH CONDITIONAL ARRAY WRAPPER), JSON_QUERY(doc, '$.tags[*]' EMPTY OBJECT ON ERROR), JSON_QUERY(doc, '$.to' RETURNING text), JSON_QUERY(doc, '$.to' RETURNING text OMIT QUOTES), JSON_QUERY(doc, '$.tags' RETURNING text[]) FROM parcel ORDER BY id;
CREATE TYPE shipment AS (kg int, tags text[]);
SELECT id, JSON_QUERY(doc, '$' RETURNING shipment DEFAULT '{"kg": 0}'::jsonb ON ERROR) FROM parcel ORDER BY id;
SELECT JSON_QUERY('1', '$list' PASSING ARRAY[1, 2] AS list), JSON_QUERY('1', '$doc.k' PASSING '{"k": 3}' FORMAT JSON AS doc), JSON_QUERY('[4]'::bytea FORMAT JSON, '$' || '[0]');
SELECT JSON_QUERY(doc, '$.tags[*]' ERROR ON ERROR) FROM parcel WHERE id = 1;
SELECT JSON_QUERY(doc, '$' WITH WRAPPER OMIT QUOTES) FROM parcel;
SELECT JSON_QUERY(doc, '$.no' RETURNING int EMPTY ARRAY ON EMPTY) FROM parcel;

-- section: JSON_TABLE
SELECT id, t.* FROM parcel LEFT JOIN JSON_TABLE(doc, '$' COLUMNS (kg int DEFAULT -1 ON ERROR, city text PATH '$.to' DEFAULT 'home' ON EMPTY, sent int EXISTS, tags text FORMAT JSON, list text[] PATH '$.tags')) t ON true ORDER BY id;
SELECT * FROM JSON_TABLE('[{"a": [1, 2], "b": [{"c": [3, 4]}, {}]}, {}, {"b": {"c": 5}}]', '$[*]' AS top PASSING 10 AS plus COLUMNS (NESTED PATH '$.a[*]' COLUMNS (i FOR ORDINALITY, a int PATH '$ + $plus'), n FOR ORDINALITY, NESTED 'strict $.b[*]' AS bs COLUMNS (j FOR ORDINALITY, NESTED '$.c[*]' COLUMNS (c int PATH '$')))) t(number);
SELECT id FROM parcel WHERE EXISTS (SELECT FROM JSON_TABLE(doc, '$.tags[*]' COLUMNS (tag text PATH '$')) WHERE tag = 'c');
UPDATE parcel SET doc = t.doc FROM JSON_TABLE('[{"id": 0, "doc": {"kg": 9}}]', '$[*]' COLUMNS (id int, doc jsonb)) t WHERE t.id = parcel.id RETURNING parcel.*;
SELECT * FROM JSON_TABLE('1', 'strict $.no' COLUMNS (a int));
SELECT * FROM JSON_TABLE('1', 'strict $.no' COLUMNS (a int) ERROR ON ERROR);
SELECT * FROM JSON_TABLE('1', '$' COLUMNS (a int ERROR ON EMPTY));
SELECT * FROM JSON_TABLE('1', '$' COLUMNS (a int) NULL ON ERROR);
SELECT * FROM JSON_TABLE('1', '$' AS a COLUMNS (a int));
SELECT * FROM JSON_TABLE('1', '$' COLUMNS (a FOR ORDINALITY, b FOR ORDINALITY));
SELECT * FROM JSON_TABLE('1', lower('$') COLUMNS (a int));
SELECT JSON_TABLE('1', '$' COLUMNS (a int));

-- section: routines, policies and indexes
CREATE FUNCTION tags(doc jsonb, value int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE result json;
BEGIN
  IF doc IS JSON OBJECT THEN
    result := JSON_OBJECT('n': value, 'tags': JSON_ARRAY(SELECT tag FROM JSON_TABLE(doc, '$.tags[*]' COLUMNS (tag text PATH '$'))));
  END IF;
  RETURN result;
END $$;
SELECT tags(doc, id) FROM parcel ORDER BY id;
CREATE ROLE json_courier;
GRANT SELECT ON parcel TO json_courier;
ALTER TABLE parcel ENABLE ROW LEVEL SECURITY;
CREATE POLICY small ON parcel USING (JSON_VALUE(doc, '$.kg' RETURNING int) < 5);
SET ROLE json_courier;
SELECT id FROM parcel WHERE JSON_VALUE(doc, '$.kg' RETURNING int ERROR ON ERROR) > 0;
RESET ROLE;
DROP OWNED BY json_courier;
DROP ROLE json_courier;
CREATE TABLE event (body text CHECK (body IS JSON OBJECT), day date, kind int GENERATED ALWAYS AS (JSON_VALUE(body, '$.kind' RETURNING int DEFAULT 0 ON EMPTY)) STORED, extra jsonb DEFAULT JSON_OBJECT('v': 1));
CREATE UNIQUE INDEX ON event (JSON_VALUE(body, '$.id'));
CREATE INDEX ON event (JSON_VALUE(body, '$.day' RETURNING date));
INSERT INTO event (body) VALUES ('{"id": 1, "kind": 3, "day": "2031-01-01"}'), ('{"id": 2}') RETURNING *;
INSERT INTO event (body) VALUES ('{"id": "1"}');
INSERT INTO event (body) VALUES ('[]');
SELECT kind FROM event WHERE JSON_VALUE(body, '$.id') = '1' AND JSON_VALUE(body, '$.day' RETURNING date) = '2031-01-01';
CREATE INDEX ON event (JSON_VALUE(body, '$.day.date()'));
CREATE INDEX ON event (JSON_EXISTS(body, '$.day.datetime() ? (@ < $day)' PASSING day AS day));
CREATE INDEX ON event (JSON_EXISTS(body, '$.day.datetime("YYYY-MM-DD") ? (@ < $day)' PASSING day AS day));
CREATE INDEX ON event (JSON_VALUE(body, body));
CREATE INDEX ON event (JSON_ARRAY(day RETURNING jsonb));
CREATE INDEX ON event (JSON_VALUE(body, '$' DEFAULT random() ON EMPTY));
