package io.massifdb.changefeed.slot;

import io.massifdb.kvapi.Timestamp;

/**
 * How far a slot's consumer has come. Some clients confirm only what they were sent, so a slot on
 * idle tables would fall behind and be lost although nothing waits in it. The sender therefore
 * notes up to where there was nothing to send.
 *
 * @param confirmedLsn the client has every transaction that commits before it
 * @param quietLsn the publications {@code quietFor} have no change from the confirmed position up
 *     to this one
 */
public record SlotPosition(long confirmedLsn, long quietLsn, String quietFor) {
  static SlotPosition at(long lsn) {
    return new SlotPosition(lsn, 0, "");
  }

  /** Where the decoding of these publications goes on. */
  public long resumeLsn(String publications) {
    return publications.equals(quietFor) ? Math.max(confirmedLsn, quietLsn) : confirmedLsn;
  }

  /** The slot needs the changes after this timestamp. */
  Timestamp neededAfter() {
    return Lsn.before(Math.max(confirmedLsn, quietLsn));
  }

  SlotPosition confirmed(long lsn) {
    return new SlotPosition(Math.max(confirmedLsn, lsn), quietLsn, quietFor);
  }

  SlotPosition quiet(long lsn, String publications) {
    return lsn > quietLsn ? new SlotPosition(confirmedLsn, lsn, publications) : this;
  }
}
