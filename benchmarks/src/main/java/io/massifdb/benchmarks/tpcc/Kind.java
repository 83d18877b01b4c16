package io.massifdb.benchmarks.tpcc;

import java.time.Duration;

/// The five transactions, with their share of a deck (5.2.4.2) and their waits (5.2.5.7).
public enum Kind {
  NEW_ORDER(10, 18, 12),
  PAYMENT(10, 3, 12),
  ORDER_STATUS(1, 2, 10),
  DELIVERY(1, 2, 5),
  STOCK_LEVEL(1, 2, 5);

  final int cards;
  final Duration keyingTime;
  final Duration meanThinkTime;

  Kind(int cards, int keyingSeconds, int thinkSeconds) {
    this.cards = cards;
    this.keyingTime = Duration.ofSeconds(keyingSeconds);
    this.meanThinkTime = Duration.ofSeconds(thinkSeconds);
  }
}
