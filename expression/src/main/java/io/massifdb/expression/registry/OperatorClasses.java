package io.massifdb.expression.registry;

import io.massifdb.expression.datatype.hstore.HstoreTerms;
import io.massifdb.expression.datatype.ltree.LtreeTerms;
import io.massifdb.expression.datatype.search.LexemeTerms;
import io.massifdb.expression.datatype.search.QueryTerms;
import io.massifdb.expression.function.trigram.TrigramTerms;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.ScalarClasses;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// All operator classes of inverted indexes.
public final class OperatorClasses {
  private static final List<OperatorClass> ALL = list();

  private OperatorClasses() {}

  private static List<OperatorClass> list() {
    List<OperatorClass> classes = new ArrayList<>();
    classes.addAll(BuiltInClasses.classes());
    classes.addAll(ScalarClasses.classes());
    classes.addAll(LexemeTerms.classes());
    classes.add(QueryTerms.operatorClass());
    classes.addAll(TrigramTerms.classes());
    classes.addAll(HstoreTerms.classes());
    classes.addAll(LtreeTerms.classes());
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
}
