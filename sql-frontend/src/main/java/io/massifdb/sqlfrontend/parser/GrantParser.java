package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.GrantedPrivilege;
import io.massifdb.sqlfrontend.tree.MembershipOptions;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// GRANT, REVOKE, ALTER DEFAULT PRIVILEGES, REASSIGN OWNED and DROP OWNED.
final class GrantParser {
  private final StatementParser statements;
  private final QueryParser in;

  GrantParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  /// Reads the rest of ALTER DEFAULT PRIVILEGES.
  Statement grantByDefault() throws ParseException {
    in.expect("privileges");
    List<SqlIdentifier> roles = new ArrayList<>();
    List<SqlIdentifier> schemas = new ArrayList<>();
    while (!in.at(GRANT) && !in.word(1, "revoke")) {
      if (in.accept(FOR)) {
        if (!in.accept("role") && !in.accept(USER)) {
          throw in.syntaxError(in.peek(1));
        }
        roles.addAll(roles());
      } else {
        in.expect(IN);
        in.expect("schema");
        schemas.addAll(statements.names());
      }
    }
    boolean revoke = in.next().value.equals("revoke");
    return new Ddl.GrantByDefault(roles, schemas, (Ddl.Grant) grant(revoke, true));
  }

  /// @param byDefault whether this is part of ALTER DEFAULT PRIVILEGES
  Statement grant(boolean revoke, boolean byDefault) throws ParseException {
    SqlToken revokedOption = null;
    if (revoke && in.word(2, "option") && in.word(3, "for")) {
      revokedOption = in.next();
      in.expect("option");
      in.expect(FOR);
    }
    List<GrantedPrivilege> privileges = new ArrayList<>();
    List<SqlIdentifier> roles = new ArrayList<>();
    do {
      SqlToken first = in.next();
      if (first.is("alter") && in.word(1, "system")) {
        throw in.unsupported("the privilege ALTER SYSTEM", first);
      }
      if (first.value.equals("all")) {
        in.accept("privileges");
      }
      List<SqlIdentifier> columns = statements.optionalColumnList();
      privileges.add(new GrantedPrivilege(first.value, columns));
      roles.add(new SqlIdentifier(first.value, SqlParserPos.ZERO));
    } while (in.accept(COMMA));
    String kind = null;
    List<SqlIdentifier> objects = List.of();
    List<RoutineChange.Name> routines = List.of();
    if (byDefault) {
      in.expect(ON);
      kind = futureKind();
    } else if (in.accept(ON)) {
      RoutineChange.Word word = SignatureParser.word(in.peek(1));
      kind = objectKind();
      if (kind.startsWith("all ")) {
        in.expect(IN);
        in.expect("schema");
      }
      if (word != null && kind.equals("function")) {
        routines = new SignatureParser(statements).names(word);
      } else if (kind.equals("large object")) {
        objects = oids();
      } else {
        objects = statements.names();
      }
    }
    in.expect(revoke ? FROM : TO);
    List<SqlIdentifier> grantees = roles();
    if (kind == null) {
      MembershipOptions options =
          !revoke
              ? grantedOptions()
              : revokedOption == null
                  ? MembershipOptions.NONE
                  : with(MembershipOptions.NONE, revokedOption, false);
      return new Ddl.GrantRole(
          revoke, roles, grantees, options, grantor(), statements.cascade(), false);
    }
    boolean grantOnly = revokedOption != null;
    if (revokedOption != null && revokedOption.kind != GRANT) {
      throw in.syntaxError(revokedOption);
    }
    boolean withOption = in.accept(WITH);
    if (withOption) {
      in.expect(GRANT);
      in.expect("option");
    }
    SqlIdentifier grantor = grantor();
    boolean cascade = statements.cascade();
    var grant =
        new Ddl.Grant(
            revoke, grantOnly, privileges, kind, objects, grantees, withOption, grantor, cascade);
    return routines.isEmpty()
        ? grant
        : new Ddl.DefineRoutine(new RoutineChange.Grant(grant, routines));
  }

  private MembershipOptions grantedOptions() throws ParseException {
    MembershipOptions options = MembershipOptions.NONE;
    if (in.accept(WITH)) {
      do {
        SqlToken name = in.next();
        boolean on = !in.accept(FALSE);
        if (on && !in.accept(TRUE)) {
          in.expect("option");
        }
        options = with(options, name, on);
      } while (in.accept(COMMA));
    }
    return options;
  }

  private static MembershipOptions with(MembershipOptions before, SqlToken name, boolean on) {
    return switch (name.value) {
      case "admin" -> new MembershipOptions(on, before.inherit(), before.set());
      case "inherit" -> new MembershipOptions(before.admin(), on, before.set());
      case "set" -> new MembershipOptions(before.admin(), before.inherit(), on);
      default ->
          throw new SqlException(
              SqlState.SYNTAX_ERROR, "unrecognized role option \"" + name.value + "\"");
    };
  }

  private @Nullable SqlIdentifier grantor() throws ParseException {
    return in.accept("granted", "by") ? new RoleParser(statements).role() : null;
  }

  private List<SqlIdentifier> roles() throws ParseException {
    List<SqlIdentifier> roles = new ArrayList<>();
    do {
      in.accept(GROUP);
      roles.add(new RoleParser(statements).role());
    } while (in.accept(COMMA));
    return roles;
  }

  /// REASSIGN OWNED, or DROP OWNED, whose first word is read.
  Statement owned(boolean reassign) throws ParseException {
    in.expect("owned");
    in.expect("by");
    List<SqlIdentifier> roles = roles();
    SqlIdentifier newOwner = null;
    if (reassign) {
      in.expect(TO);
      newOwner = new RoleParser(statements).role();
    }
    return new Ddl.Owned(roles, newOwner, statements.cascade());
  }

  /// The number of a large object stands for its name.
  private List<SqlIdentifier> oids() throws ParseException {
    List<SqlIdentifier> oids = new ArrayList<>();
    do {
      oids.add(new SqlIdentifier(Long.toString(statements.integer()), SqlParserPos.ZERO));
    } while (in.accept(COMMA));
    return oids;
  }

  private String futureKind() {
    if (in.accept("large", "objects")) {
      return "large object";
    }
    SqlToken word = in.next();
    return switch (word.value) {
      case "tables", "sequences", "types", "schemas", "functions" ->
          word.value.substring(0, word.value.length() - 1);
      case "routines" -> "function";
      default -> throw in.syntaxError(word);
    };
  }

  private String objectKind() {
    if (in.accept("large", "object")) {
      return "large object";
    }
    if (in.word(1, "foreign")) {
      throw in.unsupported("a privilege on a foreign data wrapper or server", in.peek(1));
    }
    if (in.word(1, "parameter") && in.peek(2).kind == IDENT) {
      throw in.unsupported("a privilege on a parameter", in.peek(1));
    }
    if (in.accept(ALL)) {
      return "all " + in.next().value;
    }
    if (in.accept(TABLE)) {
      return "table";
    }
    SqlToken word = in.peek(1);
    return switch (word.value) {
      case "procedure", "routine" -> {
        boolean named = in.peek(2).kind == IDENT || KeyWords.isTypeOrFunctionName(in.peek(2));
        yield named && in.accept(IDENT) ? "function" : "table";
      }
      case "schema",
          "database",
          "sequence",
          "function",
          "language",
          "tablespace",
          "type",
          "domain" -> {
        if (in.peek(2).kind == IDENT || KeyWords.isTypeOrFunctionName(in.peek(2))) {
          in.next();
          yield word.value;
        }
        yield "table";
      }
      default -> "table";
    };
  }
}
