package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.type.SqlType;

/// A change of a composite type's field by ALTER TYPE.
public sealed interface FieldChange {
  String field();

  record Add(String field, SqlType type) implements FieldChange {}

  record Drop(String field, boolean ifExists) implements FieldChange {}

  record SetType(String field, SqlType type) implements FieldChange {}

  record Rename(String field, String newName) implements FieldChange {}
}
