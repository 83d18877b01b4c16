package io.massifdb.changefeed.slot;

import io.massifdb.kvapi.Timestamp;

/// The progress of a slot's consumer. Some clients confirm only what they were sent, so a slot on
/// idle tables would fall behind and be lost although it has no pending changes. The sender
/// therefore also records how far there was nothing to send.
///
/// @param confirmedLsn the client has every transaction that commits before this position
/// @param quietLsn the publications `quietFor` have no change between the confirmed position and
///   this one
public record SlotPosition(long confirmedLsn, long quietLsn, String quietFor) {
  static SlotPosition at(long lsn) {
    return new SlotPosition(lsn, 0, "");
  }

  /// Returns the position at which decoding of these publications resumes.
  public long resumeLsn(String publications) {
    return publications.equals(quietFor) ? Math.max(confirmedLsn, quietLsn) : confirmedLsn;
  }

  /// Returns the timestamp after which the slot still needs changes.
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
