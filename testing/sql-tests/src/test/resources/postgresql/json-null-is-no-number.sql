-- section: JSON's null is no number
SELECT 'null'::jsonb::int;
SELECT 'null'::jsonb::bool;
CREATE TABLE payment (body jsonb, amount numeric GENERATED ALWAYS AS ((body -> 'amount')::numeric) STORED);
INSERT INTO payment VALUES ('{"amount": null}');
INSERT INTO payment VALUES ('{"amount": 5}'), ('{}') RETURNING amount;
