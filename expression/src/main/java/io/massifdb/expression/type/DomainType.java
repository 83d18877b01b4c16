package io.massifdb.expression.type;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.Quoting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A domain: a base type with constraints. A [SqlType] of a domain has the kind and modifiers of
/// the base type, so code that handles the base type handles the domain too. Only a cast to the
/// domain checks the constraints.
///
/// @param base never a domain
/// @param defaultSql the default of columns of this domain
public record DomainType(
    int oid,
    int arrayOid,
    String name,
    SqlType base,
    boolean notNull,
    @Nullable String defaultSql,
    List<Check> checks)
    implements UserType {

  /// A condition.
  ///
  /// @param sql its text, in which the value is called VALUE
  /// @param condition over a row of which the value is the only column
  public record Check(String name, String sql, Condition condition) {}

  /// An `Expression`, which `Expression.of` gives back. This package cannot name that type, because
  /// expressions have types.
  public interface Condition {}

  public DomainType {
    checks = List.copyOf(checks);
  }

  /// Returns the checks that are not copies of those of the other domain.
  public List<Check> checksBeyond(DomainType other) {
    List<Check> rest = new ArrayList<>(checks);
    other.checks.forEach(check -> copyOf(check, rest).ifPresent(rest::remove));
    return rest;
  }

  /// A copy has the same condition, and the same name unless that was taken.
  public static Optional<Check> copyOf(Check check, List<Check> among) {
    return among.stream()
        .filter(it -> it.sql().equals(check.sql()))
        .min(Comparator.comparing(it -> !it.name().equals(check.name())));
  }

  public SqlException nullNotAllowed() {
    return new SqlException(
            SqlState.NOT_NULL_VIOLATION, "domain " + name + " does not allow null values")
        .withSubject(subject(null));
  }

  public SqlException violated(Check check) {
    return new SqlException(
            SqlState.CHECK_VIOLATION,
            "value for domain " + name + " violates check constraint \"" + check.name() + "\"")
        .withSubject(subject(check.name()));
  }

  /// The name has its schema unless that is `public`.
  private SqlException.Subject subject(@Nullable String constraint) {
    List<String> parts = Quoting.parseIdentifier(name);
    return new SqlException.Subject(
        parts.size() > 1 ? parts.getFirst() : "public", null, null, constraint, parts.getLast());
  }
}
