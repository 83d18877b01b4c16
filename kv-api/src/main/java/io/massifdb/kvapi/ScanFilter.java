package io.massifdb.kvapi;

import java.util.Arrays;

/// What a scan took from its span, so that a refresh can pass over the changes that would not have
/// altered its result (R5).
///
/// @param program the scan's program, which nobody may change
/// @param wholeRows the scan locked the rows that it selected, so it relies on all their columns
@SuppressWarnings("ArrayRecordComponent")
public record ScanFilter(byte[] program, boolean wholeRows) {
  @Override
  public boolean equals(Object other) {
    return other instanceof ScanFilter it
        && wholeRows == it.wholeRows
        && Arrays.equals(program, it.program);
  }

  @Override
  public int hashCode() {
    return 2 * Arrays.hashCode(program) + (wholeRows ? 1 : 0);
  }

  @Override
  public String toString() {
    return "a filter of " + program.length + " bytes" + (wholeRows ? " for whole rows" : "");
  }
}
