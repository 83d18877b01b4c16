package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.FieldChange;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TypeChange;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

final class TypeParser {
  private final StatementParser statements;
  private final QueryParser in;

  TypeParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement createType() throws ParseException {
    SqlToken kind = in.next();
    SqlIdentifier name = statements.name();
    if (!in.accept(AS)) {
      throw in.unsupported("CREATE TYPE of a base type", kind);
    }
    if (in.accept(LPAREN)) {
      RowType fields = fields();
      in.expect(RPAREN);
      return new Ddl.DefineType(new TypeChange.CreateComposite(name, fields));
    }
    if (in.accept("range")) {
      return new Ddl.DefineType(RangeTypeParser.read(name, statements));
    }
    in.expect("enum");
    in.expect(LPAREN);
    List<String> labels = new ArrayList<>();
    if (!in.at(RPAREN)) {
      do {
        labels.add(statements.string());
      } while (in.accept(COMMA));
    }
    in.expect(RPAREN);
    return new Ddl.DefineType(new TypeChange.CreateEnum(name, labels));
  }

  private RowType fields() throws ParseException {
    List<RowType.Field> fields = new ArrayList<>();
    if (!in.at(RPAREN)) {
      do {
        String name = in.SimpleIdentifier().getSimple();
        SqlType type = TypeNames.read(in).type();
        fields.add(
            new RowType.Field(
                name, in.accept(COLLATE) ? CollationParser.collated(type, in) : type));
      } while (in.accept(COMMA));
    }
    return RowType.of(fields);
  }

  Statement createDomain() throws ParseException {
    in.next();
    SqlIdentifier name = statements.name();
    in.accept(AS);
    SqlType base = TypeNames.read(in).type();
    Boolean notNull = null;
    SqlIdentifier notNullName = null;
    String defaultText = null;
    Statement.Expression defaultValue = null;
    List<TableConstraint.Check> checks = new ArrayList<>();
    while (!in.at(EOF)) {
      if (in.at(CONSTRAINT) && in.peek(3).kind == DEFAULT_) {
        in.next();
        var _ = statements.word(); // PostgreSQL keeps no name for a default either
      }
      if (in.accept(COLLATE)) {
        base = CollationParser.collated(base, in);
      } else if (in.accept(DEFAULT_)) {
        SqlToken first = in.peek(1);
        defaultValue = statements.defaultValue(base);
        defaultText = StatementParser.requireNoConflict(defaultText, in.textSince(first));
      } else {
        SqlIdentifier constraint = in.accept(CONSTRAINT) ? in.SimpleIdentifier() : null;
        if (in.accept(NOT)) {
          in.expect(NULL);
          notNull = StatementParser.requireSame(notNull, true);
          notNullName = notNullName == null ? constraint : notNullName;
        } else if (in.accept(NULL)) {
          notNull = StatementParser.requireSame(notNull, false);
        } else {
          checks.add(check(constraint));
        }
      }
    }
    return new Ddl.DefineType(
        new TypeChange.CreateDomain(
            name, base, Boolean.TRUE.equals(notNull), notNullName, defaultValue, checks));
  }

  private TableConstraint.Check check(@org.jspecify.annotations.Nullable SqlIdentifier name)
      throws ParseException {
    if (in.at(QueryParser.DEFERRABLE) || in.at(QueryParser.INITIALLY)) {
      throw in.unsupported("deferring a constraint of a domain", in.peek(1));
    }
    in.expect(CHECK);
    in.expect(LPAREN);
    Statement.Expression condition = statements.expression("check constraint");
    in.expect(RPAREN);
    if (ConstraintAttributes.isEnforcementAhead(in)) {
      throw in.unsupported("ENFORCED or NOT ENFORCED for a constraint of a domain", in.peek(1));
    }
    return new TableConstraint.Check(name, condition, true, false);
  }

  Statement alterType() throws ParseException {
    SqlIdentifier name = statements.name();
    if (in.word(2, "attribute")) {
      List<FieldChange> changes = new ArrayList<>();
      do {
        changes.add(fieldChange());
        statements.cascade();
      } while (in.accept(COMMA));
      return new Ddl.DefineType(new TypeChange.AlterFields(name, changes));
    }
    SqlToken word = in.next();
    TypeChange change =
        switch (word.value) {
          case "add" -> addLabel(name);
          case "rename" -> {
            if (in.accept("value")) {
              String label = statements.string();
              in.expect(TO);
              yield new TypeChange.RenameLabel(name, label, statements.string());
            }

            in.expect(TO);
            yield new TypeChange.Rename(name, false, statements.word());
          }
          case "set" -> {
            if (in.at(LPAREN)) {
              throw in.unsupported("changing the properties of a base type", word);
            }
            yield setSchema(name, false);
          }
          case "owner" -> setOwner(name, false);
          default -> throw in.syntaxError(word);
        };
    return new Ddl.DefineType(change);
  }

  private FieldChange fieldChange() throws ParseException {
    SqlToken verb = in.next();
    in.expect("attribute");
    boolean ifExists = verb.is("drop") && statements.ifExists();
    String field = in.SimpleIdentifier().getSimple();
    return switch (verb.value) {
      case "add" -> new FieldChange.Add(field, fieldType());
      case "drop" -> new FieldChange.Drop(field, ifExists);
      case "alter" -> {
        in.accept("set", "data");
        in.expect("type");
        yield new FieldChange.SetType(field, fieldType());
      }
      case "rename" -> {
        in.expect(TO);
        yield new FieldChange.Rename(field, statements.word());
      }
      default -> throw in.syntaxError(verb);
    };
  }

  private SqlType fieldType() {
    SqlType type = TypeNames.read(in).type();
    if (in.at(COLLATE)) {
      throw in.unsupported("COLLATE in ALTER TYPE", in.peek(1));
    }
    return type;
  }

  private TypeChange addLabel(SqlIdentifier name) {

    in.expect("value");
    boolean ifNotExists = statements.ifNotExists();
    String label = statements.string();
    boolean before = in.accept("before");
    String neighbour = before || in.accept("after") ? statements.string() : null;
    return new TypeChange.AddLabel(name, label, ifNotExists, neighbour, before);
  }

  private TypeChange setSchema(SqlIdentifier name, boolean domain) throws ParseException {
    in.expect("schema");
    return new TypeChange.SetSchema(name, domain, in.SimpleIdentifier());
  }

  private TypeChange setOwner(SqlIdentifier name, boolean domain) throws ParseException {
    in.expect(TO);
    return new TypeChange.SetOwner(name, domain, new RoleParser(statements).role());
  }

  Statement alterDomain() throws ParseException {
    SqlIdentifier name = statements.name();
    SqlToken word = in.next();
    TypeChange change =
        switch (word.value) {
          case "rename" -> {
            String constraint = in.accept(CONSTRAINT) ? statements.word() : null;
            in.expect(TO);
            yield constraint == null
                ? new TypeChange.Rename(name, true, statements.word())
                : new TypeChange.RenameDomainCheck(name, constraint, statements.word());
          }
          case "owner" -> setOwner(name, true);
          case "add" -> {
            SqlIdentifier constraint = in.accept(CONSTRAINT) ? in.SimpleIdentifier() : null;
            if (in.accept(NOT)) {
              in.expect(NULL);
              ConstraintAttributes.read(in, true)
                  .refuseDeferral("NOT NULL")
                  .refuseNotValid("NOT NULL")
                  .refuseNoInherit("NOT NULL")
                  .refuseEnforcement("NOT NULL");
              yield new TypeChange.SetDomainNotNull(name, true, constraint);
            }
            TableConstraint.Check check = check(constraint);
            boolean notValid = in.accept(NOT);
            if (notValid) {
              in.expect("valid");
            }
            yield new TypeChange.AddDomainCheck(name, check, notValid);
          }
          case "set" -> setInDomain(name);
          case "drop" -> dropFromDomain(name);
          case "validate" -> {
            in.expect(CONSTRAINT);
            yield new TypeChange.ValidateDomainCheck(name, statements.word());
          }
          default -> throw in.syntaxError(word);
        };
    return new Ddl.DefineType(change);
  }

  private TypeChange setInDomain(SqlIdentifier name) throws ParseException {
    if (in.accept(DEFAULT_)) {
      return new TypeChange.SetDomainDefault(name, statements.expression("DEFAULT expression"));
    }
    if (in.accept(NOT)) {
      in.expect(NULL);
      return new TypeChange.SetDomainNotNull(name, true, null);
    }
    return setSchema(name, true);
  }

  private TypeChange dropFromDomain(SqlIdentifier name) throws ParseException {
    if (in.accept(DEFAULT_)) {
      return new TypeChange.SetDomainDefault(name, null);
    }
    if (in.accept(NOT)) {
      in.expect(NULL);
      return new TypeChange.SetDomainNotNull(name, false, null);
    }
    in.expect(CONSTRAINT);
    boolean ifExists = statements.ifExists();
    String constraint = statements.word();
    statements.cascade();
    return new TypeChange.DropDomainCheck(name, constraint, ifExists);
  }

  Statement createCast() throws ParseException {
    SqlToken kind = in.next();
    SqlType[] types = castTypes();
    if (in.accept("without", "function")) {
      throw in.unsupported("CREATE CAST WITHOUT FUNCTION", kind);
    }
    in.expect(WITH);
    RoutineChange.Name function = null;
    if (!in.accept("inout")) {
      in.expect("function");
      function = new SignatureParser(statements).name(RoutineChange.Word.FUNCTION);
    }
    Casts.Context context = Casts.Context.EXPLICIT;
    if (in.accept(AS)) {
      context = in.accept("implicit") ? Casts.Context.IMPLICIT : Casts.Context.ASSIGNMENT;
      if (context == Casts.Context.ASSIGNMENT) {
        in.expect("assignment");
      }
    }
    return new Ddl.DefineType(new TypeChange.CreateCast(types[0], types[1], context, function));
  }

  Statement dropCast() throws ParseException {
    boolean ifExists = statements.ifExists();
    SqlType[] types = castTypes();
    statements.cascade();
    return new Ddl.DefineType(new TypeChange.DropCast(types[0], types[1], ifExists));
  }

  /// `(source AS target)`.
  SqlType[] castTypes() throws ParseException {
    in.expect(LPAREN);
    SqlType source = TypeNames.read(in).type();
    in.expect(AS);
    SqlType target = TypeNames.read(in).type();
    in.expect(RPAREN);
    return new SqlType[] {source, target};
  }

  Statement drop(boolean domain) throws ParseException {
    boolean ifExists = statements.ifExists();
    List<SqlIdentifier> names = statements.names();
    return new Ddl.DefineType(new TypeChange.Drop(names, domain, ifExists, statements.cascade()));
  }
}
