package io.massifdb.benchmarks.tpcc;

import io.massifdb.benchmarks.client.BulkInsert;
import io.massifdb.benchmarks.client.Endpoint;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// The rows of clause 4.3.3.1. But for the dates, every load of one size has the same.
public final class Population {
  private static final BigDecimal FIRST_PAYMENT = new BigDecimal("10.00");
  private static final BigDecimal CREDIT_LIMIT = new BigDecimal("50000.00");
  private static final BigDecimal NOTHING = new BigDecimal("0.00");

  private final Connection connection;
  private final Scale scale;
  private final Inputs inputs;
  private final Timestamp now = Timestamp.from(Instant.now());

  private Population(Connection connection, Scale scale, int seed) {
    this.connection = connection;
    this.scale = scale;
    this.inputs = new Inputs(scale, new SplittableRandom(seed));
  }

  private interface Part {
    void load(Population population) throws SQLException;
  }

  /// Drops the tables, makes them anew and fills them, all on the calling thread.
  public static void load(Connection connection, Scale scale, Layout layout) throws SQLException {
    Schema.create(connection, scale, layout);
    List<Part> parts = parts(scale);
    for (int i = 0; i < parts.size(); i++) {
      parts.get(i).load(new Population(connection, scale, i));
    }
    Schema.finish(connection);
  }

  /// Drops the tables, makes them anew and fills them over several connections.
  public static void load(Endpoint endpoint, Scale scale, Layout layout, int connections)
      throws SQLException, InterruptedException {
    List<Part> parts = parts(scale);
    AtomicInteger next = new AtomicInteger();
    Callable<Void> loader =
        () -> {
          try (Connection connection = endpoint.connect()) {
            for (int i = next.getAndIncrement(); i < parts.size(); i = next.getAndIncrement()) {
              parts.get(i).load(new Population(connection, scale, i));
            }
            return null;
          } finally {
            next.set(parts.size());
          }
        };
    try (Connection connection = endpoint.connect();
        ExecutorService executor = Executors.newThreadPerTaskExecutor(Thread::new)) {
      Schema.create(connection, scale, layout);
      for (Future<Void> each : executor.invokeAll(Collections.nCopies(connections, loader))) {
        each.get();
      }
      Schema.finish(connection);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.getCause());
    }
  }

  private static List<Part> parts(Scale scale) {
    List<Part> parts = new ArrayList<>();
    parts.add(Population::items);
    for (int w = 1; w <= scale.warehouses(); w++) {
      int warehouse = w;
      parts.add(it -> it.warehouse(warehouse));
      parts.add(it -> it.stock(warehouse));
      for (int d = 1; d <= Scale.DISTRICTS; d++) {
        int district = d;
        parts.add(it -> it.customers(warehouse, district));
        parts.add(it -> it.orders(warehouse, district));
      }
    }
    return parts;
  }

  private void items() throws SQLException {
    BulkInsert items = new BulkInsert(connection, "tpcc_item");
    for (int i = 1; i <= scale.items(); i++) {
      items.add(
          i,
          inputs.between(1, 10_000),
          inputs.text(14, 24),
          inputs.decimal(100, 10_000, 2),
          inputs.data());
    }
    items.flush();
  }

  private void warehouse(int w) throws SQLException {
    BigDecimal paid = FIRST_PAYMENT.multiply(BigDecimal.valueOf(scale.customers()));
    BulkInsert warehouses = new BulkInsert(connection, "tpcc_warehouse");
    warehouses.add(
        w,
        inputs.text(6, 10),
        street(),
        street(),
        street(),
        inputs.state(),
        inputs.zip(),
        inputs.decimal(0, 2000, 4),
        paid.multiply(BigDecimal.valueOf(Scale.DISTRICTS)));
    warehouses.flush();
    BulkInsert districts = new BulkInsert(connection, "tpcc_district");
    for (int d = 1; d <= Scale.DISTRICTS; d++) {
      districts.add(
          w,
          d,
          inputs.text(6, 10),
          street(),
          street(),
          street(),
          inputs.state(),
          inputs.zip(),
          inputs.decimal(0, 2000, 4),
          paid,
          scale.customers() + 1);
    }
    districts.flush();
  }

  private String street() {
    return inputs.text(10, 20);
  }

  private void stock(int w) throws SQLException {
    BulkInsert stock = new BulkInsert(connection, "tpcc_stock");
    for (int i = 1; i <= scale.items(); i++) {
      List<Object> row = new ArrayList<>(List.of(w, i, inputs.between(10, 100)));
      for (int d = 1; d <= Scale.DISTRICTS; d++) {
        row.add(inputs.text(24, 24));
      }
      Collections.addAll(row, 0, 0, 0, inputs.data());
      stock.add(row.toArray());
    }
    stock.flush();
  }

  private void customers(int w, int d) throws SQLException {
    BulkInsert customers = new BulkInsert(connection, "tpcc_customer");
    BulkInsert history = new BulkInsert(connection, "tpcc_history");
    for (int c = 1; c <= scale.customers(); c++) {
      customers.add(
          w,
          d,
          c,
          inputs.text(8, 16),
          "OE",
          inputs.lastNameAtLoad(c),
          street(),
          street(),
          street(),
          inputs.state(),
          inputs.zip(),
          inputs.digits(16),
          now,
          inputs.percent(10) ? "BC" : "GC",
          CREDIT_LIMIT,
          inputs.decimal(0, 5000, 4),
          FIRST_PAYMENT.negate(),
          FIRST_PAYMENT,
          1,
          0,
          inputs.text(300, 500));
      history.add(w, d, c, 1, w, d, now, FIRST_PAYMENT, inputs.text(12, 24));
    }
    customers.flush();
    history.flush();
  }

  private void orders(int w, int d) throws SQLException {
    BulkInsert orders = new BulkInsert(connection, "tpcc_orders");
    BulkInsert newOrders = new BulkInsert(connection, "tpcc_new_order");
    BulkInsert lines = new BulkInsert(connection, "tpcc_order_line");
    List<Integer> customers =
        new ArrayList<>(IntStream.rangeClosed(1, scale.customers()).boxed().toList());
    inputs.shuffle(customers);
    for (int o = 1; o <= scale.customers(); o++) {
      boolean delivered = o <= scale.delivered();
      int count = inputs.between(5, 15);
      Object carrier = delivered ? inputs.between(1, 10) : new BulkInsert.Null(Types.INTEGER);
      orders.add(w, d, o, customers.get(o - 1), now, carrier, count, 1);
      for (int number = 1; number <= count; number++) {
        lines.add(
            w,
            d,
            o,
            number,
            inputs.between(1, scale.items()),
            w,
            delivered ? now : new BulkInsert.Null(Types.TIMESTAMP),
            5,
            delivered ? NOTHING : inputs.decimal(1, 999_999, 2),
            inputs.text(24, 24));
      }
      if (!delivered) {
        newOrders.add(w, d, o);
      }
    }
    orders.flush();
    newOrders.flush();
    lines.flush();
  }
}
