-- section: the functions of extensions have privileges
CREATE SCHEMA tools;
GRANT USAGE ON SCHEMA tools TO PUBLIC;
CREATE EXTENSION pgcrypto;
CREATE EXTENSION citext;
CREATE EXTENSION pg_trgm SCHEMA tools;
CREATE ROLE extension_guest;
CREATE ROLE extension_clerk;
CREATE VIEW salted AS SELECT length(gen_salt('md5')) AS n;
CREATE TABLE tokens (id int, token bytea DEFAULT gen_random_bytes(2));
GRANT ALL ON salted, tokens TO PUBLIC;
CREATE FUNCTION lent() RETURNS int SECURITY DEFINER LANGUAGE sql AS 'SELECT length(public.gen_random_bytes(3))';
SET ROLE extension_guest;
PREPARE drawn AS SELECT length(gen_random_bytes(2));
EXECUTE drawn;
RESET ROLE;
REVOKE EXECUTE ON ALL FUNCTIONS IN SCHEMA public FROM PUBLIC;
GRANT EXECUTE ON FUNCTION lent, digest(text, text) TO extension_guest;
GRANT EXECUTE ON FUNCTION gen_random_bytes TO extension_clerk WITH GRANT OPTION;
SET ROLE extension_guest;
EXECUTE drawn;
SELECT * FROM salted;
INSERT INTO tokens (id) VALUES (1);
INSERT INTO tokens VALUES (1, 'a');
SELECT lent(), length(digest('a'::text, 'md5')), tools.similarity('a', 'a'), gen_random_uuid() IS NULL;
SELECT digest('a'::bytea, 'md5');
GRANT EXECUTE ON FUNCTION crypt(text, text) TO extension_guest;
SET ROLE extension_clerk;
GRANT EXECUTE ON FUNCTION gen_random_bytes(int) TO extension_guest;
SET ROLE extension_guest;
EXECUTE drawn;
RESET ROLE;
SELECT has_function_privilege('extension_guest', 'crypt(text, text)', 'execute'), has_function_privilege('extension_guest', 'digest(text, text)', 'execute'), has_function_privilege('extension_guest', 'lower(text)', 'execute');
SELECT proacl FROM pg_proc WHERE proname IN ('crypt', 'gen_random_bytes', 'similarity') ORDER BY proname;

-- section: an operator needs EXECUTE on its function
CREATE EXTENSION hstore SCHEMA tools;
REVOKE EXECUTE ON FUNCTION tools.fetchval, tools.similarity_op(text, text) FROM PUBLIC;
GRANT EXECUTE ON FUNCTION citext_ne TO extension_guest;
SET search_path = public, tools;
SET ROLE extension_guest;
SELECT 'a'::citext = 'A';
SELECT 'a'::citext IN ('A', 'B');
SELECT 'a'::citext IS DISTINCT FROM 'A';
SELECT 'a'::citext LIKE 'A';
SELECT 'a'::citext <> 'A', 'a' = 'A', 'a=>b'::hstore ? 'a', 'a' <-> 'a';
SELECT 'a=>b'::hstore -> 'a';
SELECT 'a' % 'a';
RESET ROLE;
RESET search_path;
SELECT proname, proacl FROM pg_proc WHERE proname IN ('citext_eq', 'citext_ne') ORDER BY proname;
SELECT has_function_privilege('extension_guest', 'citext_eq(citext, citext)', 'execute');

-- section: what a dump says of them
REVOKE ALL ON FUNCTION tools.similarity(text, text) FROM PUBLIC;
REVOKE ALL ON FUNCTION tools.gtrgm_out(tools.gtrgm) FROM PUBLIC;
GRANT ALL ON FUNCTION public.citext_eq(public.citext, public.citext) TO extension_guest;
REVOKE ALL ON FUNCTION public.citextin(cstring) FROM PUBLIC;
REVOKE ALL ON FUNCTION public.gen_random_uuid() FROM PUBLIC;
REVOKE ALL ON FUNCTION public.pgp_sym_encrypt(text, text) FROM PUBLIC;
REVOKE ALL ON FUNCTION public.crypt(text) FROM PUBLIC;
REVOKE ALL ON FUNCTION public.krypt(text, text) FROM PUBLIC;
REVOKE ALL ON FUNCTION digest FROM PUBLIC;

-- section: they follow their extension, and roles depend on them
ALTER EXTENSION pg_trgm SET SCHEMA public;
SELECT has_function_privilege('extension_guest', 'similarity(text, text)', 'execute');
DROP EXTENSION pg_trgm;
CREATE EXTENSION pg_trgm SCHEMA tools;
SELECT has_function_privilege('extension_guest', 'tools.similarity(text, text)', 'execute');
ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
CREATE EXTENSION "uuid-ossp";
SELECT has_function_privilege('extension_guest', 'uuid_generate_v4()', 'execute');
DROP ROLE extension_clerk;
DROP OWNED BY extension_clerk;
DROP OWNED BY extension_guest;
DROP ROLE extension_clerk, extension_guest;
