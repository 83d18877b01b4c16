-- only at version 18
-- section: ALL includes MAINTAIN
CREATE ROLE ma_owner;
CREATE ROLE ma_other;
GRANT CREATE ON SCHEMA public TO ma_owner;
SET ROLE ma_owner;
CREATE TABLE t (id int PRIMARY KEY, a int);
CREATE INDEX t_a ON t (a);
CREATE MATERIALIZED VIEW mv AS SELECT 1;
GRANT ALL ON t TO ma_other;
SELECT relacl, acldefault('r', relowner) FROM pg_class WHERE relname = 't';
ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO PUBLIC;
SELECT defaclacl FROM pg_default_acl;
REVOKE ALL ON t FROM ma_other, ma_owner;
SELECT relacl FROM pg_class WHERE relname = 't';
REINDEX TABLE t;
GRANT INSERT ON t TO ma_other;
-- section: maintenance without MAINTAIN
SET ROLE ma_other;
ANALYZE t;
REINDEX TABLE t;
REINDEX INDEX t_a;
REFRESH MATERIALIZED VIEW mv;
CLUSTER t USING t_a;
BEGIN;
LOCK t IN ACCESS SHARE MODE;
LOCK t IN ROW SHARE MODE;
LOCK t IN SHARE MODE;
ROLLBACK;
RESET ROLE;
SELECT oid, rolname FROM pg_roles WHERE rolname IN ('pg_maintain', 'pg_create_subscription', 'pg_use_reserved_connections', 'pg_signal_autovacuum_worker') ORDER BY 1;
GRANT pg_use_reserved_connections, pg_signal_autovacuum_worker TO ma_other;
-- differs: only a superuser can create a subscription
GRANT pg_create_subscription TO ma_other;
ALTER DEFAULT PRIVILEGES FOR ROLE ma_owner GRANT SELECT ON LARGE OBJECTS TO ma_other;
DROP OWNED BY ma_owner;
DROP OWNED BY ma_other;
DROP ROLE ma_owner, ma_other;
