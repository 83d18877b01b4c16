-- PostgreSQL checks these settings once it has loaded the language.
DO 'BEGIN END';
SET plpgsql.variable_conflct = use_column;
SET plpgsql.variable_conflict = use_colum;
SET plpgsql.extra_errors = too_many_row;
SET plpgsql.extra_errors = 'too_many_rows, shadowed_variables';
SET plpgsql.extra_errors = 'none';
SET plpgsql.print_strict_params = never;
SET plpgsql.check_asserts = f;
SHOW plpgsql.check_asserts;
DO 'BEGIN ASSERT false; END';
RESET plpgsql.check_asserts;
DO 'BEGIN ASSERT false; END';
CREATE FUNCTION lax() RETURNS void LANGUAGE plpgsql SET plpgsql.check_asserts = off AS 'BEGIN ASSERT false; END';
SELECT lax();
DO 'BEGIN ASSERT false; END';
SET plpgsql.check_asserts = on;
CREATE FUNCTION mistyped() RETURNS void LANGUAGE plpgsql SET plpgsql.variable_conflict = use_colum AS 'BEGIN END';
