package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.type.CollationDerivation;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlengine.execution.nested.NestedStatement;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.plpgsql.Program;
import io.massifdb.sqlfrontend.plpgsql.Sql;
import io.massifdb.sqlfrontend.plpgsql.Variable;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A parsed program with its session's cached plans and variable types.
final class Body {
  final Program program;
  final PlEnvironment runtime;

  /// The routine's name as shown in error contexts.
  final String name;

  /// The collation of the call's arguments, which variables without COLLATE take.
  @Nullable Collation collation;

  /// Whether the call has an argument with a collation, be it the default one.
  boolean hasStrings;

  /// The routine's oid; 0 for a DO block.
  long routineOid;

  private final @Nullable Prepared[] prepared;
  private final @Nullable SqlType[] types;
  private @Nullable CatalogSnapshot typesCatalog;

  static final class Prepared {
    final NestedStatement statement;

    /// The last plan and, if it reads no table, its single value as a compiled expression.
    @Nullable PlannedStatement plan;

    @Nullable CompiledExpression simple;

    Prepared(NestedStatement statement) {
      this.statement = statement;
    }
  }

  Body(Program program, String name, PlEnvironment runtime) {
    this.program = program;
    this.name = name;
    this.runtime = runtime;
    this.prepared = new Prepared[2 * program.sqlCount()];
    this.types = new SqlType[program.variables().size()];
  }

  Prepared prepared(Sql sql) {
    Prepared known = prepared[sql.id()];
    return known != null ? known : keep(sql.id(), parse(sql));
  }

  /// Returns a second statement derived from the same piece of SQL.
  Prepared derived(Sql sql, UnaryOperator<ParsedStatement> change) {
    int place = program.sqlCount() + sql.id();
    Prepared known = prepared[place];
    return known != null ? known : keep(place, change.apply(parse(sql)));
  }

  private ParsedStatement parse(Sql sql) {
    return SqlParser.parseOne(runtime.nested().asMeant(sql.text()));
  }

  private Prepared keep(int place, ParsedStatement parsed) {
    Prepared made = new Prepared(runtime.nested().prepare(parsed));
    prepared[place] = made;
    return made;
  }

  /// Returns the type of a variable that is declared by a catalog type. It is resolved again when
  /// the catalog changes.
  SqlType type(Variable variable) {
    CatalogSnapshot catalog = runtime.catalogView().catalog();
    if (!catalog.equals(typesCatalog)) {
      Arrays.fill(types, null);
      typesCatalog = catalog;
    }
    SqlType type = types[variable.slot()];
    if (type == null) {
      type = new DeclaredTypes(runtime).resolve(variable);
      if (!(variable.type() instanceof Variable.Type.Collated)) {
        // Even the default collation of an argument overrides the "C" of a domain.
        boolean yields = collation == null && hasStrings && type.domain() != null;
        type =
            CollationDerivation.inherited(
                yields ? Collation.named(Collation.DEFAULT) : collation, type);
      }
      types[variable.slot()] = type;
    }
    return type;
  }
}
