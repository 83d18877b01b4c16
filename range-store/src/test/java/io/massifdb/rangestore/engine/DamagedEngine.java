package io.massifdb.rangestore.engine;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Family;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// An engine in which a checksum fails.
public final class DamagedEngine {
  private DamagedEngine() {}

  /// Returns a view of the engine that refuses every iterator over the key's rows.
  public static Engine at(Key key, Engine engine) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (method.getName().equals("iterator")
              && arguments[0] == Family.DATA
              && new KeySpan(new Key((byte[]) arguments[1]), new Key((byte[]) arguments[2]))
                  .contains(key)) {
            Status status = new Status(Status.Code.Corruption, Status.SubCode.None, "checksum");
            throw new EngineFailure("a read failed", new RocksDBException(status));
          }
          return method.invoke(engine, arguments);
        };
    return (Engine)
        Proxy.newProxyInstance(
            Engine.class.getClassLoader(), new Class<?>[] {Engine.class}, handler);
  }
}
