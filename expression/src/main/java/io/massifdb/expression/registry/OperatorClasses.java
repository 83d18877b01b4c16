package io.massifdb.expression.registry;

import io.massifdb.expression.datatype.cube.CubeTerms;
import io.massifdb.expression.datatype.geometry.ShapeTerms;
import io.massifdb.expression.datatype.hstore.HstoreTerms;
import io.massifdb.expression.datatype.intarray.IntArrayTerms;
import io.massifdb.expression.datatype.ltree.LtreeTerms;
import io.massifdb.expression.datatype.range.RangeTerms;
import io.massifdb.expression.datatype.range.RangeType;
import io.massifdb.expression.datatype.search.LexemeTerms;
import io.massifdb.expression.datatype.search.QueryTerms;
import io.massifdb.expression.function.json.JsonTerms;
import io.massifdb.expression.function.trigram.TrigramTerms;
import io.massifdb.expression.inverted.ArrayTerms;
import io.massifdb.expression.inverted.NetworkTerms;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.ScalarClasses;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.nearest.VectorClasses;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// All operator classes of inverted indexes and vector indexes.
public final class OperatorClasses {
  private static final List<OperatorClass> ALL = list();

  private OperatorClasses() {}

  private static List<OperatorClass> list() {
    List<OperatorClass> classes = new ArrayList<>();
    classes.addAll(builtIn());
    classes.addAll(ScalarClasses.classes());
    classes.addAll(LexemeTerms.classes());
    classes.add(QueryTerms.operatorClass());
    classes.addAll(TrigramTerms.classes());
    classes.addAll(HstoreTerms.classes());
    classes.addAll(LtreeTerms.classes());
    classes.addAll(ScalarClasses.ofBloom());
    classes.addAll(VectorClasses.all());
    classes.addAll(IntArrayTerms.classes());
    classes.add(CubeTerms.operatorClass());
    return List.copyOf(classes);
  }

  public static List<OperatorClass> all() {
    return ALL;
  }

  public static Optional<OperatorClass> named(String method, String name) {
    return ALL.stream()
        .filter(it -> it.method().equals(method) && it.name().equals(name))
        .findFirst();
  }

  public static Optional<OperatorClass> defaultFor(String method, SqlType type) {
    return ALL.stream()
        .filter(it -> it.method().equals(method) && it.isDefault() && it.accepts().test(type))
        .findFirst();
  }

  /// The classes of jsonb, arrays, ranges, shapes and networks.
  private static List<OperatorClass> builtIn() {
    Predicate<SqlType> jsonb = type -> type.kind() == TypeKind.JSONB;
    Predicate<SqlType> range = type -> isRange(type, false);
    Predicate<SqlType> network = NetworkTerms::accepts;
    TermScheme ranges = new RangeTerms(false);
    TermScheme networks = new NetworkTerms();
    return List.of(
        new OperatorClass("jsonb_ops", "gin", true, "", "jsonb", jsonb, new JsonTerms(true)),
        new OperatorClass("jsonb_path_ops", "gin", false, "", "jsonb", jsonb, new JsonTerms(false)),
        new OperatorClass(
            "array_ops", "gin", true, "", "anyarray", ArrayTerms::accepts, new ArrayTerms()),
        new OperatorClass("range_ops", "gist", true, "", "anyrange", range, ranges),
        new OperatorClass("range_ops", "spgist", true, "", "anyrange", range, ranges),
        new OperatorClass("range_inclusion_ops", "brin", true, "", "anyrange", range, ranges),
        new OperatorClass(
            "multirange_ops",
            "gist",
            true,
            "",
            "anymultirange",
            type -> isRange(type, true),
            ranges),
        new OperatorClass("inet_ops", "gist", false, "", "inet", network, networks),
        new OperatorClass("inet_ops", "spgist", true, "", "inet", network, networks),
        new OperatorClass("inet_inclusion_ops", "brin", true, "", "inet", network, networks),
        ofShapes("point_ops", "gist", true, TypeKind.POINT),
        ofShapes("box_ops", "gist", true, TypeKind.BOX),
        ofShapes("poly_ops", "gist", true, TypeKind.POLYGON),
        ofShapes("circle_ops", "gist", true, TypeKind.CIRCLE),
        ofShapes("quad_point_ops", "spgist", true, TypeKind.POINT),
        ofShapes("kd_point_ops", "spgist", false, TypeKind.POINT),
        ofShapes("box_ops", "spgist", true, TypeKind.BOX),
        ofShapes("poly_ops", "spgist", true, TypeKind.POLYGON),
        ofShapes("box_inclusion_ops", "brin", true, TypeKind.BOX));
  }

  private static OperatorClass ofShapes(
      String name, String method, boolean isDefault, TypeKind kind) {
    return new OperatorClass(
        name,
        method,
        isDefault,
        "",
        kind.catalogName(),
        type -> type.kind() == kind,
        new ShapeTerms());
  }

  private static boolean isRange(SqlType type, boolean multirange) {
    RangeType ranges = RangeType.of(type);
    return ranges != null && ranges.isMultirange() == multirange;
  }
}
