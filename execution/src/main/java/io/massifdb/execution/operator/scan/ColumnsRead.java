package io.massifdb.execution.operator.scan;

import io.massifdb.expression.codec.RowCodec;
import io.massifdb.expression.codec.RowLayout;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.txnlayer.PartOfRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The columns that a read takes from the value of an index entry.
record ColumnsRead(RowLayout layout, List<Source> sources) implements PartOfRow {
  boolean areAll() {
    int count = 0;
    for (Source source : sources) {
      count += source instanceof Source.ValuePart ? 1 : 0;
    }
    return count >= layout.size();
  }

  @Override
  public boolean isSame(byte[] seen, byte[] now) {
    return Arrays.equals(part(seen), part(now));
  }

  /// Returns the columns as bytes, because equal values such as 1.0 and 1.00 can still differ when
  /// read.
  private byte[] part(byte[] value) {
    @Nullable Object[] all = RowCodec.decode(layout, value);
    List<@Nullable Object> kept = new ArrayList<>(all.length);
    for (int i = 0; i < all.length; i++) {
      kept.add(sources.contains(new Source.ValuePart(i)) ? all[i] : null);
    }
    return RowCodec.encode(layout, kept);
  }
}
