package io.massifdb.expression.inverted;

import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;

/// The names that [ScalarTerms] has with each access method, for the types that have them in
/// PostgreSQL.
public final class ScalarClasses {
  private static final String MEASURES =
      "int2 int4 int8 float4 float8 numeric oid date time timetz timestamp timestamptz interval"
          + " uuid macaddr macaddr8 inet";
  private static final String STRINGS = "text bpchar bytea";

  private final List<OperatorClass> classes = new ArrayList<>();

  private ScalarClasses() {}

  /// If two default classes accept a column, the first one wins.
  public static List<OperatorClass> classes() {
    ScalarClasses all = new ScalarClasses();
    for (String type :
        each("varchar cidr", MEASURES, STRINGS, "char name bit varbit bool money enum")) {
      all.add(type + "_ops", "gin", true, "btree_gin", type);
    }
    for (String type : each("cidr", MEASURES, STRINGS, "bit bool enum")) {
      all.add("gist_" + type + "_ops", "gist", true, "btree_gist", type);
    }
    all.add("gist_cash_ops", "gist", true, "btree_gist", "money");
    all.add("gist_vbit_ops", "gist", true, "btree_gist", "varbit");
    all.add("text_ops", "spgist", true, "", "text");
    for (String type : each(MEASURES, STRINGS, "pg_lsn char name bit varbit")) {
      all.add(type + "_minmax_ops", "brin", !type.equals("inet"), "", type);
    }
    for (String type : each(MEASURES, "pg_lsn")) {
      all.add(type + "_minmax_multi_ops", "brin", false, "", type);
    }
    for (String type : each(MEASURES, STRINGS, "pg_lsn char name")) {
      all.add(type + "_bloom_ops", "brin", false, "", type);
    }
    return all.classes;
  }

  /// Those of the extension `bloom`, whose indexes find rows by any of their columns, as these do.
  public static List<OperatorClass> ofBloom() {
    ScalarClasses all = new ScalarClasses();
    all.add("int4_ops", "bloom", true, "bloom", "int4");
    all.add("text_ops", "bloom", true, "bloom", "text");
    return all.classes;
  }

  private static List<String> each(String... types) {
    return List.of(String.join(" ", types).split(" "));
  }

  private void add(String name, String method, boolean isDefault, String extension, String type) {
    String input = type.equals("enum") ? "anyenum" : type;
    classes.add(
        new OperatorClass(
            name,
            method,
            isDefault,
            extension,
            input,
            column -> isOf(column, type),
            ScalarTerms.SCHEME));
  }

  private static boolean isOf(SqlType column, String type) {
    return switch (column.kind()) {
      case VARCHAR -> type.equals("varchar") || type.equals("text");
      case CIDR -> type.equals("cidr") || type.equals("inet");
      case ENUM -> type.equals("enum");
      default -> column.kind().catalogName().equals(type);
    };
  }
}
