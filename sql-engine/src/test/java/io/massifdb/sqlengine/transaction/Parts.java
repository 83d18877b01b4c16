package io.massifdb.sqlengine.transaction;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqllocks.lease.ShownIds;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionWatcher;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;

/// The parts of a session's transaction that need no cluster. Their KV transactions only note the
/// methods that are called on them.
final class Parts {
  final List<String> calls = new ArrayList<>();
  final SessionSettings settings = new SessionSettings();
  final Nesting nesting = new Nesting(() -> {});
  final KvTransaction kv =
      new KvTransaction(
          _ -> begin("present"),
          TransactionWatcher.NOBODY,
          settings,
          nesting,
          new ShownId(
              new ShownIds(noting(Clock.class, "clock")),
              () -> Timestamp.MAX,
              () -> Timestamp.MAX));
  final Characteristics characteristics = new Characteristics(kv, settings);
  final BlockStatus status = new BlockStatus(characteristics, nesting);

  Transaction begin(String name) {
    calls.add(name + " begins");
    return noting(Transaction.class, name);
  }

  private <T> T noting(Class<T> type, String name) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, _) -> {
              calls.add(name + " " + method.getName());
              return null;
            }));
  }
}
