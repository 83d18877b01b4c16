package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.IdSnapshot;
import java.util.ArrayList;
import java.util.List;

/// `pg_snapshot` and `txid_snapshot`; see [IdSnapshot].
public final class SnapshotType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return IdSnapshot.parse(text).text();
  }

  @Override
  public boolean isOrdered() {
    return false;
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    IdSnapshot snapshot = IdSnapshot.parse((String) value);
    out.writeInt(snapshot.running().size());
    out.writeLong(snapshot.xmin());
    out.writeLong(snapshot.xmax());
    snapshot.running().forEach(out::writeLong);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    int count = in.readInt();
    long xmin = in.readLong();
    long xmax = in.readLong();
    List<Long> running = new ArrayList<>();
    while (running.size() < count) {
      running.add(in.readLong());
    }
    IdSnapshot snapshot = count < 0 ? null : IdSnapshot.checked(xmin, xmax, running);
    if (snapshot == null) {
      throw new SqlException(
          SqlState.INVALID_BINARY_REPRESENTATION, "invalid external pg_snapshot data");
    }
    return snapshot.text();
  }
}
