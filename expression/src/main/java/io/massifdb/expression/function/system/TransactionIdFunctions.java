package io.massifdb.expression.function.system;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.IdSnapshot;
import io.massifdb.expression.value.Lsns;
import io.massifdb.kvapi.FormatFeature;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// The ids of transactions and their snapshots. Each function has a form for `xid8`, and an older
/// one for `bigint`.
public final class TransactionIdFunctions {
  private TransactionIdFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerIds(registry, "txid_current", "int8", id -> id);
    registerIds(registry, "pg_current_xact_id", "xid8", Lsns::datum);
    registerSnapshots(registry, "txid", "int8", id -> id);
    registerSnapshots(registry, "pg", "xid8", Lsns::datum);
    for (String call : List.of("txid_status(int8)", "pg_xact_status(xid8)")) {
      added(
              registry.strict(
                  call + " text",
                  (a, site) -> site.context().history().transactionIds().status(id(a[0]))))
          .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    }
    added(registry.strict("xid(xid8) xid", (a, _) -> id(a[0]) & 0xffff_ffffL));
  }

  private static void registerIds(
      FunctionRegistry registry, String name, String type, LongFunction<Object> datum) {
    registry
        .strict(name + "() " + type, (_, site) -> datum.apply(site.context().transactionId()))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            name + "_if_assigned() " + type,
            (_, site) ->
                site.context().hasTransactionId()
                    ? datum.apply(site.context().transactionId())
                    : null)
        .with(Flag.STABLE, Flag.GATEWAY_ONLY)
        .added();
  }

  private static void registerSnapshots(
      FunctionRegistry registry, String prefix, String id, LongFunction<Object> datum) {
    String type = prefix + "_snapshot";
    added(
            registry.strict(
                prefix + "_current_snapshot() " + type,
                (_, site) -> site.context().history().transactionIds().snapshot().text()))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    String ofSnapshot = "(" + type + ") " + id;
    added(
        registry.strict(type + "_xmin" + ofSnapshot, (a, _) -> datum.apply(snapshot(a[0]).xmin())));
    added(
        registry.strict(type + "_xmax" + ofSnapshot, (a, _) -> datum.apply(snapshot(a[0]).xmax())));
    added(
        registry.rows(
            type + "_xip" + ofSnapshot,
            (a, _) -> Each.map(snapshot(a[0]).running(), datum::apply).iterator()));
    added(
        registry.strict(
            "%s_visible_in_snapshot(%s,%s) bool".formatted(prefix, id, type),
            (a, _) -> snapshot(a[1]).hasEnded(id(a[0]))));
  }

  private static FunctionRegistry.Entry added(FunctionRegistry.Entry entry) {
    return entry.since(FormatFeature.TRANSACTION_SNAPSHOTS);
  }

  private static long id(@Nullable Object datum) {
    return datum instanceof byte[] id ? Lsns.number(id) : (Long) requireNonNull(datum);
  }

  private static IdSnapshot snapshot(@Nullable Object datum) {
    return IdSnapshot.parse((String) requireNonNull(datum));
  }
}
