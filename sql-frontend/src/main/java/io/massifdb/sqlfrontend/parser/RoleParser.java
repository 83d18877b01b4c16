package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.StatementParser.requireNoConflict;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.RoleOptions;
import io.massifdb.sqlfrontend.tree.MembershipOptions;
import io.massifdb.sqlfrontend.tree.RoleKeyword;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE and ALTER ROLE, USER and GROUP.
final class RoleParser {
  private final StatementParser statements;
  private final QueryParser in;

  private @Nullable Boolean login;
  private @Nullable Boolean superuser;
  private @Nullable Boolean createDatabase;
  private @Nullable Boolean createRole;
  private @Nullable Boolean inherit;
  private @Nullable Boolean replication;
  private @Nullable Boolean bypassRowSecurity;
  private @Nullable Integer connectionLimit;
  private @Nullable String validUntil;
  private boolean passwordGiven;
  private @Nullable String password;
  private final List<SqlIdentifier> memberOf = new ArrayList<>();
  private final List<SqlIdentifier> members = new ArrayList<>();
  private final List<SqlIdentifier> administrators = new ArrayList<>();

  RoleParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  /// Reads a role's name, or a keyword such as CURRENT_USER.
  SqlIdentifier role() throws ParseException {
    if (in.at(CURRENT_USER) || in.at(SESSION_USER) || in.at(CURRENT_ROLE)) {
      return new RoleKeyword(in.Label());
    }
    in.allowFunctionName();
    return in.SimpleIdentifier();
  }

  Statement create() throws ParseException {
    boolean user = in.next().value.equals("user");
    SqlIdentifier name = role();
    return new Ddl.CreateRole(name, options(user));
  }

  Statement alter() throws ParseException {
    boolean isGroup = in.word(0, "group");
    SqlIdentifier name = in.accept(ALL) ? null : role();
    SqlIdentifier database = null;
    if (in.accept(IN)) {
      in.expect("database");
      database = in.SimpleIdentifier();
    }
    if (name == null || database != null || in.word(1, "set") || in.word(1, "reset")) {
      if (name == null && database == null) {
        throw in.unsupported("ALTER ROLE ALL without IN DATABASE", in.peek(1));
      }
      return new SessionParser(statements).defaultSetting(Ddl.ObjectKind.ROLE, name, database);
    }
    if (isGroup && in.word(2, "user") && (in.word(1, "add") || in.word(1, "drop"))) {
      boolean drops = in.next().is("drop");
      in.next();
      roles(members);
      return new Ddl.GrantRole(
          drops, List.of(name), List.copyOf(members), MembershipOptions.NONE, null, false, true);
    }
    if (in.accept("rename")) {
      in.expect(TO);
      in.allowFunctionName();
      return new Ddl.Alter(
          Ddl.ObjectKind.ROLE,
          name,
          false,
          List.of(new Ddl.AlterAction.RenameTo(in.SimpleIdentifier())));
    }
    return new Ddl.AlterRole(name, options(false));
  }

  private RoleOptions options(boolean loginByDefault) throws ParseException {
    in.accept(WITH);
    while (!in.at(EOF)) {
      option();
    }
    if (login == null && loginByDefault) {
      login = true;
    }

    return new RoleOptions(
        login,
        superuser,
        createDatabase,
        createRole,
        inherit,
        replication,
        bypassRowSecurity,
        connectionLimit,
        validUntil,
        passwordGiven,
        password,
        List.copyOf(memberOf),
        List.copyOf(members),
        List.copyOf(administrators));
  }

  private void option() throws ParseException {
    SqlToken word = in.next();
    switch (word.value) {
      case "login" -> login = requireNoConflict(login, true);
      case "nologin" -> login = requireNoConflict(login, false);
      case "superuser" -> superuser = requireNoConflict(superuser, true);
      case "nosuperuser" -> superuser = requireNoConflict(superuser, false);
      case "createdb" -> createDatabase = requireNoConflict(createDatabase, true);
      case "nocreatedb" -> createDatabase = requireNoConflict(createDatabase, false);
      case "createrole" -> createRole = requireNoConflict(createRole, true);
      case "nocreaterole" -> createRole = requireNoConflict(createRole, false);
      case "inherit" -> inherit = requireNoConflict(inherit, true);
      case "noinherit" -> inherit = requireNoConflict(inherit, false);
      case "replication" -> replication = requireNoConflict(replication, true);
      case "noreplication" -> replication = requireNoConflict(replication, false);
      case "bypassrls" -> bypassRowSecurity = requireNoConflict(bypassRowSecurity, true);
      case "nobypassrls" -> bypassRowSecurity = requireNoConflict(bypassRowSecurity, false);
      case "encrypted" -> {
        in.expect("password");
        password();
      }
      case "password" -> password();
      case "connection" -> {
        in.expect("limit");
        long limit = statements.integer();
        if (limit != (int) limit) {
          throw in.syntaxError(word);
        }
        connectionLimit = requireNoConflict(connectionLimit, (int) limit);
      }
      case "valid" -> {
        in.expect("until");
        validUntil = requireNoConflict(validUntil, statements.string());
      }
      case "in" -> {
        if (!in.accept("role")) {
          in.expect(GROUP);
        }
        roles(memberOf);
      }
      case "role", "user" -> roles(members);
      case "admin" -> roles(administrators);
      case "sysid" -> throw in.unsupported("SYSID", word);
      case "unencrypted" -> throw in.unsupported("UNENCRYPTED PASSWORD", word);
      default -> throw in.syntaxError(word);
    }
  }

  private void roles(List<SqlIdentifier> list) throws ParseException {
    do {
      list.add(role());
    } while (in.accept(COMMA));
  }

  private void password() {
    String given = in.accept(NULL) ? null : statements.string();
    if (passwordGiven && !Objects.equals(password, given)) {
      throw StatementParser.conflictingOptions();
    }
    passwordGiven = true;
    password = given;
  }
}
