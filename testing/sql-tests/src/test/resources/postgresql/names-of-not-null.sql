-- The key words of PostgreSQL 18's constraints remain names.
CREATE TABLE forgot_words (period int, enforced int, PRIMARY KEY (enforced, period), FOREIGN KEY (enforced, period) REFERENCES forgot_words (enforced, period));
DROP TABLE forgot_words;
