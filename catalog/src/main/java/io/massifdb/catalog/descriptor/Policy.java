package io.massifdb.catalog.descriptor;

import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// A row-level security policy of a table.
///
/// @param id its oid
/// @param permissive a row must pass one permissive policy and all restrictive ones
/// @param roleIds to whom it applies; [Privilege#PUBLIC] for everybody
/// @param usingSql which existing rows are there, in the stored form
/// @param checkSql which new rows may be written; null if `usingSql` says that too
public record Policy(
    long id,
    String name,
    Command command,
    boolean permissive,
    List<Long> roleIds,
    @Nullable String usingSql,
    @Nullable String checkSql) {
  public Policy {
    roleIds = List.copyOf(roleIds);
  }

  /// The governed command, with its letter in `pg_policy`.
  public enum Command {
    ALL('*'),
    SELECT('r'),
    INSERT('a'),
    UPDATE('w'),
    DELETE('d');

    private final char letter;

    Command(char letter) {
      this.letter = letter;
    }

    public char letter() {
      return letter;
    }
  }

  public boolean governs(Command asked, LongPredicate hasRole) {
    return (command == Command.ALL || command == asked) && roleIds.stream().anyMatch(hasRole::test);
  }

  public Policy withName(String other) {
    return new Policy(id, other, command, permissive, roleIds, usingSql, checkSql);
  }

  public Policy withRoles(List<Long> others) {
    return new Policy(id, name, command, permissive, others, usingSql, checkSql);
  }

  public Policy withUsing(String sql) {
    return new Policy(id, name, command, permissive, roleIds, sql, checkSql);
  }

  public Policy withCheck(String sql) {
    return new Policy(id, name, command, permissive, roleIds, usingSql, sql);
  }
}
