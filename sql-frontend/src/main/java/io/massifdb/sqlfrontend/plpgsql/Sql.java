package io.massifdb.sqlfrontend.plpgsql;

/// A piece of SQL in a body.
///
/// @param id unique in its program
/// @param text a whole statement; an expression is prefixed with SELECT
/// @param names the visible variables and labels
public record Sql(int id, String text, Names names) {}
