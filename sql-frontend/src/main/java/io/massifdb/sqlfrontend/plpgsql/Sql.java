package io.massifdb.sqlfrontend.plpgsql;

/// A piece of SQL in a body.
///
/// @param id unique in its program
/// @param text a whole statement: an expression has SELECT before it
/// @param names that are in sight
public record Sql(int id, String text, Names names) {}
