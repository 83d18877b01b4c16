-- What the rows of newer-matrix.txt act on. A superuser runs it after objects.sql.
CREATE ROLE m_heirs;
CREATE ROLE m_actors;
GRANT CREATE ON SCHEMA public TO m_heirs, m_actors;
GRANT m_heirs TO m_owner WITH SET FALSE;
GRANT m_actors TO m_owner WITH ADMIN TRUE, INHERIT FALSE;
GRANT m_heirs, m_actors TO m_grantee WITH INHERIT FALSE, SET FALSE;
GRANT SELECT ON secret TO m_actors;
GRANT SELECT ON partial TO m_heirs;
SET ROLE m_owner;
CREATE TABLE tended (id int PRIMARY KEY, a int);
CREATE INDEX tended_a ON tended (a);
CREATE MATERIALIZED VIEW tended_view AS TABLE tended;
GRANT MAINTAIN ON tended, tended_view TO m_grantee;
RESET ROLE;
