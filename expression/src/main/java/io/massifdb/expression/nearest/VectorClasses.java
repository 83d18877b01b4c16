package io.massifdb.expression.nearest;

import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;

/// The access methods and operator classes of the extension `vector`. Both methods create the same
/// kind of index.
public final class VectorClasses {
  public static final String HNSW = "hnsw";
  public static final String IVFFLAT = "ivfflat";

  /// The settings with which a session widens or narrows its searches.
  public static final String EF_SEARCH = "hnsw.ef_search";

  public static final String PROBES = "ivfflat.probes";

  private VectorClasses() {}

  public static boolean isMethod(String name) {
    return name.equals(HNSW) || name.equals(IVFFLAT);
  }

  /// Only the classes that pgvector has, so that a dump loads there.
  public static List<OperatorClass> all() {
    List<OperatorClass> all = new ArrayList<>();
    for (String method : List.of(HNSW, IVFFLAT)) {
      for (TypeKind kind : List.of(TypeKind.VECTOR, TypeKind.HALFVEC)) {
        all.add(of(method, kind, "l2", Nearness.L2));
        all.add(of(method, kind, "ip", Nearness.INNER_PRODUCT));
        all.add(of(method, kind, "cosine", Nearness.COSINE));
        if (method.equals(HNSW)) {
          all.add(of(method, kind, "l1", Nearness.L1));
        }
      }
      all.add(of(method, TypeKind.BIT, "hamming", Nearness.HAMMING));
    }
    all.add(of(HNSW, TypeKind.BIT, "jaccard", Nearness.JACCARD));
    return all;
  }

  private static OperatorClass of(
      String method, TypeKind kind, String distance, Nearness nearness) {
    return new OperatorClass(
        kind.catalogName() + "_" + distance + "_ops",
        method,
        method.equals(IVFFLAT) && kind == TypeKind.VECTOR && nearness == Nearness.L2,
        "vector",
        kind.catalogName(),
        type -> type.kind() == kind,
        nearness);
  }

  /// Whether a vector index can hold the type, whose modifier then gives the dimensions.
  public static boolean hasDimensions(SqlType type) {
    return type.precision() > 0
        && (type.kind() == TypeKind.VECTOR
            || type.kind() == TypeKind.HALFVEC
            || type.kind() == TypeKind.BIT);
  }
}
