package io.massifdb.expression.program;

import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.KeyReader;
import io.massifdb.expression.codec.RowReader;
import io.massifdb.expression.vector.Vector;
import java.util.Arrays;

/// Decodes the wanted columns of an index entry, from its key and its value, into vectors. Used by
/// one thread at a time.
public final class EntryReader {
  private static final int UNWANTED = -1;

  private final ScanProgram program;
  private final RowReader rowReader;

  /// Place in the batch of each wanted column of the value.
  private final int[] valuePlaces;

  private final Vector[] valueTargets;

  /// Place in the batch of each column of the key, up to the last one that is wanted.
  private final int[] keyPlaces;

  public EntryReader(ScanProgram program) {
    this.program = program;
    int count = program.columns().size();
    int[] keys = new int[program.keyColumns().size()];
    Arrays.fill(keys, UNWANTED);
    int[] wanted = new int[count];
    int[] places = new int[count];
    int values = 0;
    int keysRead = 0;
    for (int i = 0; i < count; i++) {
      switch (program.columns().get(i)) {
        case ScanProgram.Source.KeyPart part -> {
          keys[part.index()] = i;
          keysRead = Math.max(keysRead, part.index() + 1);
        }
        case ScanProgram.Source.ValuePart part -> {
          wanted[values] = part.index();
          places[values++] = i;
        }
      }
    }
    this.keyPlaces = Arrays.copyOf(keys, keysRead);
    this.valuePlaces = Arrays.copyOf(places, values);
    this.rowReader = new RowReader(program.layout(), Arrays.copyOf(wanted, values));
    this.valueTargets = new Vector[values];
  }

  /// A reader of the same columns, for another thread.
  public EntryReader(EntryReader other) {
    this.program = other.program;
    this.keyPlaces = other.keyPlaces;
    this.valuePlaces = other.valuePlaces;
    this.rowReader = new RowReader(other.rowReader);
    this.valueTargets = new Vector[valuePlaces.length];
  }

  /// Decodes an entry into row `at` of the vectors. That row must exist and be unset since they
  /// were cleared.
  public void read(byte[] key, byte[] value, Vector[] target, int at) {
    readKey(key, target, at);
    if (valuePlaces.length > 0) {
      for (int i = 0; i < valuePlaces.length; i++) {
        valueTargets[i] = target[valuePlaces[i]];
      }
      rowReader.read(value, valueTargets, at);
    }
  }

  private void readKey(byte[] key, Vector[] target, int at) {
    if (keyPlaces.length == 0) {
      return;
    }
    KeyReader reader = new KeyReader(key);
    reader.readId();
    reader.readId();
    for (int i = 0; i < keyPlaces.length; i++) {
      KeyColumn column = program.keyColumns().get(i);
      if (keyPlaces[i] == UNWANTED) {
        reader.skip(column);
      } else {
        reader.readInto(column, target[keyPlaces[i]], at);
      }
    }
  }

  long stamp(byte[] value) {
    return rowReader.stamp(value);
  }

  /// Whether the column comes from the key; all such columns are read together.
  public boolean isOfKey(int column) {
    return program.columns().get(column) instanceof ScanProgram.Source.KeyPart;
  }

  /// Decodes all key columns of the rows listed in `numbers`.
  public void readKeys(byte[][] keys, int[] numbers, int count, Vector[] target) {
    for (int i = 0; i < count; i++) {
      readKey(keys[numbers[i]], target, numbers[i]);
    }
  }

  /// Decodes one value column of the rows listed in `numbers`.
  public void readValues(int column, byte[][] values, int[] numbers, int count, Vector target) {
    for (int i = 0; i < valuePlaces.length; i++) {
      if (valuePlaces[i] == column) {
        rowReader.readColumn(i, values, numbers, count, target);
      }
    }
  }
}
