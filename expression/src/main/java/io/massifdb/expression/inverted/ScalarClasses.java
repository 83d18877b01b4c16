package io.massifdb.expression.inverted;

import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The names that [ScalarTerms] has with each access method.
final class ScalarClasses {
  private static final List<String> TYPES =
      List.of(
          "int2",
          "int4",
          "int8",
          "float4",
          "float8",
          "numeric",
          "money",
          "oid",
          "bool",
          "char",
          "name",
          "text",
          "bpchar",
          "bytea",
          "bit",
          "varbit",
          "date",
          "time",
          "timetz",
          "timestamp",
          "timestamptz",
          "interval",
          "uuid",
          "inet",
          "cidr",
          "macaddr",
          "macaddr8",
          "enum");

  private ScalarClasses() {}

  static List<OperatorClass> classes() {
    List<OperatorClass> classes = new ArrayList<>();
    for (String type : TYPES) {
      Predicate<SqlType> accepts = column -> nameOf(column).equals(type);
      String input = type.equals("enum") ? "anyenum" : type;
      String inGist =
          switch (type) {
            case "money" -> "cash";
            case "varbit" -> "vbit";
            default -> type;
          };
      classes.add(
          new OperatorClass(
              type + "_ops", "gin", true, "btree_gin", input, accepts, ScalarTerms.SCHEME));
      classes.add(
          new OperatorClass(
              "gist_" + inGist + "_ops",
              "gist",
              true,
              "btree_gist",
              input,
              accepts,
              ScalarTerms.SCHEME));
      classes.add(
          new OperatorClass(
              type + "_minmax_ops", "brin", true, "", input, accepts, ScalarTerms.SCHEME));
      classes.add(
          new OperatorClass(
              type + "_minmax_multi_ops", "brin", false, "", input, accepts, ScalarTerms.SCHEME));
      classes.add(
          new OperatorClass(
              type + "_bloom_ops", "brin", false, "", input, accepts, ScalarTerms.SCHEME));
    }
    classes.add(
        new OperatorClass(
            "text_ops",
            "spgist",
            true,
            "",
            "text",
            column -> nameOf(column).equals("text"),
            ScalarTerms.SCHEME));
    return classes;
  }

  private static String nameOf(SqlType type) {
    return switch (type.kind()) {
      case VARCHAR -> "text";
      case ENUM -> "enum";
      default -> type.kind().catalogName();
    };
  }
}
