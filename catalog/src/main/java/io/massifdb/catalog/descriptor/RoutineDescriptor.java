package io.massifdb.catalog.descriptor;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.routine.AggregateParts;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A function, a procedure, an aggregate or an operator of a user's. Routines have a name space of
/// their own, in which the types of the inputs belong to the name.
///
/// @param result of one row. Several outputs, or any of a procedure, make a record with their names
public record RoutineDescriptor(
    long id,
    long databaseId,
    long schemaId,
    String name,
    long version,
    Owner owner,
    List<Privilege> privileges,
    Kind kind,
    List<RoutineParameter> parameters,
    SqlType result,
    boolean returnsSet,
    RoutineBody body,
    RoutineOptions options,
    @Nullable String comment)
    implements Relation {
  /// The default privileges of a new routine.
  public static final List<Privilege> OF_EVERYBODY =
      List.of(new Privilege(Privilege.PUBLIC, "execute", false));

  public enum Kind {
    FUNCTION,
    PROCEDURE,
    AGGREGATE,
    /// Its name is its symbol. Its body refers to a user's function, or has the name of a built-in
    /// one as its source.
    OPERATOR;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public RoutineDescriptor {
    privileges = List.copyOf(privileges);
    parameters = List.copyOf(parameters);
  }

  public boolean isOperator() {
    return kind == Kind.OPERATOR;
  }

  /// Returns the user's function that implements this operator; 0 for a built-in one.
  public long functionId() {
    return body.references().isEmpty() ? 0 : body.references().getFirst();
  }

  public List<RoutineParameter> inputs() {
    return Each.filter(parameters, it -> it.mode().isInput());
  }

  public List<RoutineParameter> outputs() {
    return Each.filter(parameters, it -> it.mode().isOutput());
  }

  public List<SqlType> inputTypes() {
    return Each.map(inputs(), RoutineParameter::type);
  }

  /// As messages name it: `f(integer,text)`.
  public String signature() {
    return (isOperator() ? name : Quoting.identifier(name))
        + (isOperator() && parameters.size() == 1 ? "(NONE," : "(")
        + String.join(",", Each.map(inputTypes(), SqlType::displayName))
        + ")";
  }

  /// The ids of the types, tables and functions without which it cannot exist, defaults aside.
  public List<Long> requirements() {
    List<SqlType> types = new ArrayList<>(Each.map(parameters, RoutineParameter::type));
    types.add(result);
    List<Long> ids = new ArrayList<>(body.references());
    AggregateParts parts = body.aggregate();
    if (parts != null) {
      types.add(parts.state());
      ids.addAll(parts.functionIds());
    }
    for (SqlType type : types) {
      SqlType named = type.isArray() && type.domain() == null ? type.elementWithDomain() : type;
      if (named.user() != null && named.catalogOid() >= SystemSchemas.FIRST_USER_OID) {
        ids.add((long) named.catalogOid());
      }
    }
    return ids.stream().distinct().toList();
  }

  @Override
  public RoutineDescriptor withVersion(long newVersion) {
    return edit(copy -> copy.version = newVersion);
  }

  public RoutineDescriptor withName(long newSchemaId, String newName) {
    return next(copy -> {
      copy.schemaId = newSchemaId;
      copy.name = newName;
    });
  }

  public RoutineDescriptor withOwner(Owner newOwner) {
    return next(copy -> copy.owner = newOwner);
  }

  public RoutineDescriptor withPrivileges(List<Privilege> newPrivileges) {
    return next(copy -> copy.privileges = newPrivileges);
  }

  public RoutineDescriptor withOptions(RoutineOptions newOptions) {
    return next(copy -> copy.options = newOptions);
  }

  public RoutineDescriptor withComment(@Nullable String text) {
    return next(copy -> copy.comment = text);
  }

  /// Keeps the version.
  public RoutineDescriptor withDefinition(
      List<RoutineParameter> newParameters, SqlType newResult, RoutineBody newBody) {
    return edit(copy -> {
      copy.parameters = newParameters;
      copy.result = newResult;
      copy.body = newBody;
    });
  }

  /// Keeps the version.
  public RoutineDescriptor withBody(RoutineBody newBody) {
    return withDefinition(parameters, result, newBody);
  }

  /// Maps each of the routine's types, keeping the version.
  public RoutineDescriptor withTypes(UnaryOperator<SqlType> change) {
    AggregateParts parts = body.aggregate();
    return withDefinition(
        Each.map(parameters, it -> it.withType(change.apply(it.type()))),
        change.apply(result),
        parts == null ? body : body.withAggregate(parts.withState(change.apply(parts.state()))));
  }

  /// Returns the next version, with the change.
  private RoutineDescriptor next(Consumer<Builder> change) {
    return edit(change.andThen(copy -> copy.version = version + 1));
  }

  private RoutineDescriptor edit(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return copy.build();
  }

  private final class Builder {
    long schemaId = schemaId();
    String name = name();
    long version = version();
    Owner owner = owner();
    List<Privilege> privileges = privileges();
    List<RoutineParameter> parameters = parameters();
    SqlType result = result();
    RoutineBody body = body();
    RoutineOptions options = options();
    @Nullable String comment = comment();

    RoutineDescriptor build() {
      return new RoutineDescriptor(
          id,
          databaseId,
          schemaId,
          name,
          version,
          owner,
          privileges,
          kind,
          parameters,
          result,
          returnsSet,
          body,
          options,
          comment);
    }
  }
}
