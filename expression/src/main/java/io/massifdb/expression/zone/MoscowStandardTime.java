package io.massifdb.expression.zone;

import java.time.Instant;
import java.time.ZoneId;

/// The abbreviation MSK: three hours east, but four from 2011 to 2014, and never summer time.
record MoscowStandardTime() implements Zone {
  private static final RegionZone MOSCOW = new RegionZone(ZoneId.of("Europe/Moscow"));

  @Override
  public int offsetAt(long instant) {
    int standard =
        MOSCOW.id().getRules().getStandardOffset(Instant.ofEpochSecond(instant)).getTotalSeconds();
    return Math.max(standard, 3 * 3600);
  }

  @Override
  public int offsetOfLocal(long local) {
    return offsetAt(local - MOSCOW.offsetOfLocal(local));
  }

  @Override
  public String abbreviationAt(long instant) {
    return "MSK";
  }

  @Override
  public boolean isFixed() {
    return false;
  }
}
