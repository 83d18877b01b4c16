package io.massifdb.systemcatalog.builtin;

/// Tells which names `pg_proc` and `pg_type` list as built in.
public final class BuiltInNames {
  private BuiltInNames() {}

  public static boolean isFunction(String name) {
    return !FunctionCatalog.named(name).isEmpty();
  }

  public static boolean isType(String name) {
    return TypeCatalog.byName(name) != null;
  }
}
