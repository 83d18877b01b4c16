package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;

/// A hash with 64 usable bits. [Key#hashCode] collides among consecutive integer keys.
final class KeyHash {
  private KeyHash() {}

  /// FNV-1a, then MurmurHash3's finalizer.
  static long of(Key key) {
    long hash = 0xCBF29CE484222325L;
    for (byte next : key.bytes()) {
      hash = (hash ^ (next & 0xFF)) * 0x100000001B3L;
    }
    hash = (hash ^ (hash >>> 33)) * 0xFF51AFD7ED558CCDL;
    hash = (hash ^ (hash >>> 33)) * 0xC4CEB9FE1A85EC53L;
    return hash ^ (hash >>> 33);
  }
}
