package io.massifdb.distribution.soak;

import io.massifdb.distribution.harness.Client;
import java.util.ArrayList;
import java.util.List;

/// The tables of the soak's loads, as the cluster's catalog has them.
record Tables(SecureNodes nodes) {
  List<String> names() throws Exception {
    String query =
        """
        SELECT tablename FROM pg_tables
        WHERE schemaname = 'public' AND tablename ~ '^(tpcc|append)_' ORDER BY 1
        """;
    return nodes.client().ask(query).lines().toList();
  }

  /// Returns a line for each table of a copy. It sums only the columns that the cluster has,
  /// because the subscriber has one more than the migrations leave.
  String checksums(Client copy) throws Exception {
    List<String> sums = new ArrayList<>();
    for (String table : names()) {
      String columns =
          """
          SELECT string_agg(attname, ', ' ORDER BY attnum) FROM pg_attribute
          WHERE attrelid = '%s'::regclass AND attnum > 0 AND NOT attisdropped
          """
              .formatted(table);
      sums.add(
          """
          SELECT '%1$s', count(*), sum(('x' || left(md5(ROW(%2$s)::text), 15))::bit(60)::bigint)
          FROM %1$s
          """
              .formatted(table, nodes.client().ask(columns)));
    }
    return copy.ask(sums.toArray(String[]::new));
  }
}
