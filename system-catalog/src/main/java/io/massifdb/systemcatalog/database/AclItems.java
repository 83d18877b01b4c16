package io.massifdb.systemcatalog.database;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Formats privileges as aclitem text, `grantee=letters/grantor`. A star after a letter is the
/// grant option, and an empty grantee is PUBLIC.
public final class AclItems {
  static final SqlType ITEM = SqlType.of(TypeKind.ACLITEM);

  /// The letters in the order in which they are printed, with the privileges that they mean.
  private static final Map<Character, String> LETTERS = letters();

  /// An owner's privileges, by kind of object other than tables.
  private static final Map<String, String> OF_OWNERS =
      Map.of("s", "rwU", "n", "UC", "d", "CTc", "f", "X", "T", "U", "l", "U", "L", "rw");

  private AclItems() {}

  private static Map<Character, String> letters() {
    Map<Character, String> letters = new LinkedHashMap<>();
    letters.put('a', "INSERT");
    letters.put('r', "SELECT");
    letters.put('w', "UPDATE");
    letters.put('d', "DELETE");
    letters.put('D', "TRUNCATE");
    letters.put('x', "REFERENCES");
    letters.put('t', "TRIGGER");
    letters.put('X', "EXECUTE");
    letters.put('U', "USAGE");
    letters.put('C', "CREATE");
    letters.put('T', "TEMPORARY");
    letters.put('c', "CONNECT");
    letters.put('s', "SET");
    letters.put('A', "ALTER SYSTEM");
    letters.put('m', "MAINTAIN");
    return letters;
  }

  private static String ofOwners(String kind, DatabaseView database) {
    if (!kind.equals("r")) {
      return OF_OWNERS.getOrDefault(kind, "");
    }
    return database.postgresVersion().listsMaintain() ? "arwdDxtm" : "arwdDxt";
  }

  /// `acldefault(kind, owner)`: what holds when nothing was granted.
  public static ArrayValue defaults(String kind, long owner, DatabaseView database) {
    String name = role(owner, database);
    List<String> items = new ArrayList<>();
    switch (kind) {
      case "c" -> {}
      case "r" -> items.add(item(name, ofOwners(kind, database), name));
      case "s" -> items.add(item(name, "rwU", name));
      case "d" -> items.addAll(List.of(item("", "Tc", name), item(name, "CTc", name)));
      case "f" -> items.addAll(List.of(item("", "X", name), item(name, "X", name)));
      case "l", "T" -> items.addAll(List.of(item("", "U", name), item(name, "U", name)));
      case "L" -> items.add(item(name, "rw", name));
      case "n" -> items.add(item(name, "UC", name));
      case "t" -> items.add(item(name, "C", name));
      case "F", "S" -> items.add(item(name, "U", name));
      case "p" -> items.add(item(name, "sA", name));
      default ->
          throw new SqlException(
              SqlState.INTERNAL_ERROR, "unrecognized object type abbreviation: " + kind);
    }
    return ArrayValue.of(ITEM, items);
  }

  /// The privileges on an object as `relacl`, `nspacl` and the like show them; null when nothing
  /// was granted or taken beyond what is `usual`.
  ///
  /// @param kind as in [#defaults]
  public static @Nullable ArrayValue of(
      String kind,
      Owner owner,
      List<Privilege> held,
      List<Privilege> usual,
      DatabaseView database) {
    return held.equals(usual) ? null : items(kind, owner, held, 0, database);
  }

  /// `attacl`: those on one column.
  public static @Nullable ArrayValue ofColumn(
      Owner owner, List<Privilege> held, int columnId, DatabaseView database) {
    return held.stream().noneMatch(it -> it.columnId() == columnId)
        ? null
        : items("c", owner, held, columnId, database);
  }

  /// `defaclacl`. Only entries that are not limited to a schema list the owner's privileges.
  public static ArrayValue ofDefaults(
      DefaultPrivileges defaults, Owner owner, DatabaseView database) {
    String kind =
        defaults.schemaId() != 0
            ? "c"
            : defaults.kind() == DefaultPrivileges.Kind.SEQUENCE ? "s" : defaults.kind().letter();
    // PostgreSQL sorts these by grantee: everybody comes first.
    return ArrayValue.of(
        ITEM,
        items(kind, owner, defaults.privileges(), 0, database).values().stream()
            .sorted(Comparator.comparing(item -> !String.valueOf(item).startsWith("=")))
            .toList());
  }

  private static ArrayValue items(
      String kind, Owner owner, List<Privilege> held, int columnId, DatabaseView database) {
    String ownerName = Quoting.identifier(database.roleName(owner));
    List<Privilege> wanted = Each.filter(Privilege.grants(held), it -> it.columnId() == columnId);
    record Parties(String grantee, String grantor) {}
    // For each item, its privileges and whether they may be passed on.
    Map<Parties, Map<String, Boolean>> options = new LinkedHashMap<>();
    LETTERS.forEach((letter, upper) -> {
      String name = upper.toLowerCase(Locale.ROOT);
      if (ofOwners(kind, database).indexOf(letter) >= 0 && Privilege.ownerHas(name, held)) {
        options
            .computeIfAbsent(new Parties(ownerName, ownerName), _ -> new LinkedHashMap<>())
            .put(name, false);
      }
    });
    for (Privilege privilege : wanted) {
      String grantee = privilege.roleId() == 0 ? "" : role(privilege.roleId(), database);
      String grantor =
          privilege.grantorId() == 0 ? ownerName : role(privilege.grantorId(), database);
      options
          .computeIfAbsent(new Parties(grantee, grantor), _ -> new LinkedHashMap<>())
          .merge(privilege.name(), privilege.grantable(), Boolean::logicalOr);
    }
    if (!database.postgresVersion().listsMaintain()) {
      // Where the privilege stands alone it stays, so that every grantee can be seen.
      options.values().stream()
          .filter(own -> own.size() > 1)
          .forEach(own -> own.remove(Privilege.MAINTAIN));
    }
    List<String> items = new ArrayList<>();
    options.forEach(
        (parties, own) -> items.add(item(parties.grantee(), spelled(own), parties.grantor())));
    return ArrayValue.of(ITEM, items);
  }

  private static String spelled(Map<String, Boolean> options) {
    StringBuilder text = new StringBuilder();
    LETTERS.forEach((letter, name) -> {
      Boolean option = options.get(name.toLowerCase(Locale.ROOT));
      if (option != null) {
        text.append(letter).append(option ? "*" : "");
      }
    });
    return text.toString();
  }

  private static String item(String grantee, String letters, String grantor) {
    return grantee + "=" + letters + "/" + grantor;
  }

  private static String role(long oid, DatabaseView database) {
    return database
        .catalog()
        .role(oid)
        .map(role -> Quoting.identifier(role.name()))
        .orElse(Long.toString(oid));
  }

  /// `makeaclitem`; the grantee 0 is PUBLIC.
  ///
  /// @param privileges their names, separated by commas
  public static String make(
      long grantee, long grantor, String privileges, boolean grantable, DatabaseView database) {
    Map<String, Boolean> options = new LinkedHashMap<>();
    for (String written : privileges.split(",", -1)) {
      String upper = written.strip().toUpperCase(Locale.ROOT);
      String name = upper.equals("TEMP") ? "TEMPORARY" : upper;
      if (!LETTERS.containsValue(name) && !name.equals("RULE")) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE,
            "unrecognized privilege type: \"" + written.strip() + "\"");
      }
      options.put(name.toLowerCase(Locale.ROOT), grantable);
    }
    return item(
        grantee == 0 ? "" : role(grantee, database), spelled(options), role(grantor, database));
  }

  /// `aclexplode(items)`: a row for each privilege.
  public static List<RecordValue> explode(ArrayValue items, DatabaseView database) {
    List<SqlType> types = List.of(SqlType.OID, SqlType.OID, SqlType.TEXT, SqlType.BOOLEAN);
    List<RecordValue> rows = new ArrayList<>();
    for (Object item : items.values()) {
      String text = String.valueOf(item);
      int equals = text.lastIndexOf('=');
      int slash = text.indexOf('/', equals);
      if (equals < 0 || slash < 0) {
        throw new SqlException(
            SqlState.INVALID_TEXT_REPRESENTATION, "missing \"=\" sign in aclitem");
      }
      long grantee = oid(text.substring(0, equals), database);
      long grantor = oid(text.substring(slash + 1), database);
      String letters = text.substring(equals + 1, slash);
      LETTERS.forEach((letter, privilege) -> {
        int at = letters.indexOf(letter);
        if (at >= 0) {
          boolean grantable = letters.startsWith("*", at + 1);
          rows.add(new RecordValue(types, List.of(grantor, grantee, privilege, grantable)));
        }
      });
    }
    return rows;
  }

  /// A role's oid by its name as printed; 0 for everybody.
  private static long oid(String name, DatabaseView database) {
    if (name.isEmpty()) {
      return 0;
    }
    String plain = Quoting.parseIdentifier(name).getFirst();
    return database
        .catalog()
        .role(plain)
        .map(RoleDescriptor::id)
        .orElseThrow(() ->
            new SqlException(SqlState.UNDEFINED_OBJECT, "role \"" + plain + "\" does not exist"));
  }
}
