package io.massifdb.systemcatalog.builtin;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.listing.ResourceLines;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The oids of the built-in functions or operators that PostgreSQL lacks. A list assigns them, so
/// that all builds agree: a client may take an oid from one node to another, or store it.
final class OwnOids {
  /// PostgreSQL leaves the oids from here to 9999 free.
  static final long FIRST = 8000;

  private final Map<String, Long> listed = new HashMap<>();
  private long next = FIRST;

  OwnOids(String file) {
    for (String line : ResourceLines.of(file)) {
      int tab = line.indexOf('\t');
      long oid = Long.parseLong(line.substring(0, tab));
      listed.put(line.substring(tab + 1), oid);
      next = Math.max(next, oid + 1);
    }
  }

  /// The part of a line behind the oid.
  static String signature(String name, List<Long> argumentTypes) {
    return name + "(" + String.join(",", Each.map(argumentTypes, String::valueOf)) + ")";
  }

  /// A new function gets the next free oid, until `OwnOidsTest` has added it to the list.
  long of(Function function) {
    List<Long> types = Each.map(function.arguments(), type -> (long) type.oid());
    return listed.computeIfAbsent(signature(function.name(), types), _ -> next++);
  }
}
