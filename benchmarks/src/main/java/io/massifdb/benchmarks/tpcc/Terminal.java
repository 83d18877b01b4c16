package io.massifdb.benchmarks.tpcc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// A user at a home warehouse, who draws transactions from a shuffled deck. For one thread.
public final class Terminal {
  private final Inputs inputs;
  private final int warehouse;
  private final int district;
  private final List<Kind> deck = new ArrayList<>();

  /// Terminals with the numbers 0, 1, 2 and so on are dealt to the warehouses in turn.
  public Terminal(Scale scale, int number) {
    this(scale, number, new SplittableRandom());
  }

  public Terminal(Scale scale, int number, RandomGenerator random) {
    this.inputs = new Inputs(scale, random);
    this.warehouse = warehouseOf(scale, number);
    this.district = number / scale.warehouses() % Scale.DISTRICTS + 1;
  }

  /// Returns the home warehouse of the terminal with this number.
  public static int warehouseOf(Scale scale, int number) {
    return number % scale.warehouses() + 1;
  }

  /// Returns the number of transactions after which a terminal has run the exact mix.
  public static int deckSize() {
    return Arrays.stream(Kind.values()).mapToInt(kind -> kind.cards).sum();
  }

  public Transaction next() {
    if (deck.isEmpty()) {
      for (Kind kind : Kind.values()) {
        deck.addAll(Collections.nCopies(kind.cards, kind));
      }
      inputs.shuffle(deck);
    }
    return switch (deck.removeLast()) {
      case NEW_ORDER -> NewOrder.draw(inputs, warehouse);
      case PAYMENT -> Payment.draw(inputs, warehouse);
      case ORDER_STATUS -> new OrderStatus(Customer.draw(inputs, warehouse, inputs.district()));
      case DELIVERY -> new Delivery(warehouse, inputs.between(1, 10));
      case STOCK_LEVEL -> new StockLevel(warehouse, district, inputs.between(10, 20));
    };
  }

  Duration thinkTime(Kind after) {
    return inputs.thinkTime(after.meanThinkTime);
  }
}
