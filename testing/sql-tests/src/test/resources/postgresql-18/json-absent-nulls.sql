-- A jsonb object leaves out JSON's null like SQL's. A json object and an array keep it.
CREATE TABLE documents (doc jsonb, text json);
INSERT INTO documents VALUES ('null', ' null ');
SELECT JSON_OBJECT('k': 1, 'k': doc, 'n': '{"a": null}'::jsonb, 'j': text ABSENT ON NULL RETURNING jsonb) FROM documents;
SELECT JSON_OBJECT('k': doc ABSENT ON NULL), JSON_OBJECT('k': text ABSENT ON NULL), JSON_OBJECT('k': doc NULL ON NULL) FROM documents;
SELECT JSON_OBJECT('k': 'null' ABSENT ON NULL RETURNING jsonb), JSON_ARRAY(doc ABSENT ON NULL) FROM documents;
SELECT JSON_OBJECTAGG('k': doc ABSENT ON NULL RETURNING jsonb), jsonb_object_agg_strict('k', doc), json_object_agg_strict('k', doc), jsonb_object_agg('k', doc), jsonb_agg_strict(doc) FROM documents;
