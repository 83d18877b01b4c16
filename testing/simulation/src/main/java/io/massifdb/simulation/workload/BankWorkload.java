package io.massifdb.simulation.workload;

import io.massifdb.simulation.workload.BankHistory.Snapshot;
import io.massifdb.simulation.workload.BankHistory.Transfer;
import io.massifdb.simulation.workload.Connection.Answer;
import io.massifdb.simulation.workload.Connection.Call;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Clients move money between accounts and note each transfer as a row, in one transaction; audits
/// read everything in one snapshot, which [BankHistory] judges at once.
final class BankWorkload implements Restorable {
  private static final long TRANSFERS_MAX = 1_000_000;
  private static final int PAST_MILLIS_MAX = 6_000;
  private static final double REGROUPING_CHANCE = 0.02;

  private final Banks banks;
  private final Isolation isolation;
  private final int accounts;
  private final BankHistory history;
  private long lastTransfer;

  BankWorkload(Banks banks, Isolation isolation, SeededRandom random) {
    this.banks = banks;
    this.isolation = isolation;
    this.accounts = 3 + random.nextInt(banks == Banks.TABLE_EACH ? 3 : 8);
    this.history = new BankHistory(accounts, Banks.INITIAL_BALANCE);
  }

  @Override
  public List<String> setup() {
    return banks.setup(accounts);
  }

  @Override
  public String split(SeededRandom random) {
    return banks.split(accounts, random);
  }

  @Override
  public void act(Actor actor) {
    if (banks == Banks.GROUPED && actor.random().chance(REGROUPING_CHANCE)) {
      Groups.regroup(actor, actor.random().chance(0.5) ? "accounts0" : "transfers");
    } else if (actor.random().chance(0.2)) {
      if (actor.random().chance(0.2)) {
        auditThePast(actor);
      } else {
        var _ = audit(actor);
      }
    } else {
      transfer(actor);
    }
  }

  Banks banks() {
    return banks;
  }

  BankHistory history() {
    return history;
  }

  /// A copy must add up, and have every transfer that was acknowledged before its moment and none
  /// that was asked for after it.
  @Override
  public LongFunction<Copy> expectCopy() {
    Set<Long> certain = history.mustSee();
    return _ -> {
      Set<Long> asked = history.asked();
      return reader -> checkCopy(reader, certain, asked);
    };
  }

  private boolean checkCopy(Actor reader, Set<Long> certain, Set<Long> asked) {
    Snapshot restored = read(reader, "BEGIN READ ONLY");
    if (restored == null) {
      return false;
    }
    try {
      history.check(certain, restored);
    } catch (InvariantViolation e) {
      throw new InvariantViolation("a restored bank is wrong: " + e.getMessage());
    }
    for (Transfer transfer : restored.transfers()) {
      if (!asked.contains(transfer.id())) {
        throw new InvariantViolation("a restored bank is wrong: it has the later " + transfer);
      }
    }
    return true;
  }

  // ---- transfers

  private void transfer(Actor actor) {
    SeededRandom random = actor.random();
    int source = random.nextInt(accounts);
    int target = (source + 1 + random.nextInt(accounts - 1)) % accounts;
    lastTransfer++;
    Transfer transfer =
        new Transfer(
            actor.number() * TRANSFERS_MAX + lastTransfer, source, target, 1 + random.nextInt(100));
    history.ask(transfer);
    switch (actor.transact(isolation.begin(), () -> lay(actor, transfer))) {
      case COMMITTED -> history.acknowledge(transfer);
      case ABORTED -> history.refuse(transfer);
      case UNKNOWN -> {}
    }
  }

  /// Everything but the commit; false when there is not enough money.
  private boolean lay(Actor actor, Transfer transfer) {
    SeededRandom random = actor.random();
    boolean locks = isolation == Isolation.READ_COMMITTED || random.chance(0.6);
    boolean together = random.chance(0.3);
    List<Answer> balances =
        run(actor, together, balance(transfer.source(), locks), balance(transfer.target(), locks));
    long available = only(balances.getFirst(), transfer.source());
    long there = only(balances.getLast(), transfer.target());
    if (available < transfer.amount()) {
      return false;
    }
    boolean relative = random.chance(0.5);
    String balance = relative ? "balance + $1" : "$1";
    List<Answer> changed =
        run(
            actor,
            together,
            change(transfer.source(), balance, (relative ? 0 : available) - transfer.amount()),
            change(transfer.target(), balance, (relative ? 0 : there) + transfer.amount()),
            Call.of(
                "INSERT INTO transfers VALUES ($1, $2, $3, $4)",
                transfer.id(),
                transfer.source(),
                transfer.target(),
                transfer.amount()));
    changed.subList(0, 2).forEach(Actor.expecting("UPDATE 1"));
    Actor.expecting("INSERT 0 1").accept(changed.getLast());
    return true;
  }

  private static List<Answer> run(Actor actor, boolean together, Call... calls) {
    return together
        ? actor.pipeline(List.of(calls))
        : Stream.of(calls).map(it -> actor.query(it.sql(), it.parameters().toArray())).toList();
  }

  private Call balance(int account, boolean locks) {
    return Call.of(
        "SELECT balance FROM "
            + banks.table(account)
            + " WHERE "
            + banks.where(1)
            + (locks ? " FOR UPDATE" : ""),
        banks.parameter(account));
  }

  private static long only(Answer found, int account) {
    if (found.rows().size() != 1) {
      throw new InvariantViolation(
          "account " + account + " is there " + found.rows().size() + " times");
    }
    return Long.parseLong(Objects.requireNonNull(found.rows().getFirst().getFirst()));
  }

  private Call change(int account, String balance, long amount) {
    return Call.of(
        "UPDATE " + banks.table(account) + " SET balance = " + balance + " WHERE " + banks.where(2),
        amount,
        banks.parameter(account));
  }

  // ---- audits

  /// Reads all in one snapshot and judges it; false when it did not work out.
  private boolean audit(Actor actor) {
    Set<Long> mustSee = history.mustSee();
    Snapshot seen =
        read(
            actor,
            isolation == Isolation.SERIALIZABLE
                ? "BEGIN READ ONLY"
                : "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
    if (seen != null) {
      history.check(mustSee, seen);
    }
    return seen != null;
  }

  /// The past adds up as well, or is refused when too old to be known.
  private void auditThePast(Actor actor) {
    // The tables may not have been there.
    var _ = actor.tolerating("42P01");
    int age = 1 + actor.random().nextInt(PAST_MILLIS_MAX);
    Snapshot seen = read(actor, "BEGIN AS OF SYSTEM TIME '-" + age + "ms'");
    var _ = actor.tolerating();
    if (seen != null && !seen.transfers().isEmpty()) {
      history.check(Set.of(), seen);
    }
  }

  /// Null when it did not work out.
  @Nullable Snapshot read(Actor actor, String begin) {
    Map<Integer, Long> balances = new TreeMap<>();
    List<Transfer> transfers = new ArrayList<>();
    ClientOutcome outcome =
        actor.transact(
            begin,
            () -> {
              for (String query : banks.all(accounts, actor.random())) {
                actor
                    .numbers(query)
                    .forEach(row -> balances.put(row.getFirst().intValue(), row.get(1)));
              }
              actor
                  .numbers(transfersQuery(actor))
                  .forEach(row ->
                      transfers.add(
                          new Transfer(
                              row.get(0),
                              row.get(1).intValue(),
                              row.get(2).intValue(),
                              row.get(3))));
              return true;
            });
    if (banks == Banks.GROUPED) {
      Groups.check(actor);
    }
    return outcome == ClientOutcome.COMMITTED ? new Snapshot(balances, transfers) : null;
  }

  @Override
  public boolean finish(Actor actor) {
    return audit(actor);
  }

  @Override
  public void judge() {}

  /// Sometimes in a form that the nodes of the ranges compute: sorted, or with two shuffles.
  private static String transfersQuery(Actor actor) {
    String all = "SELECT id, source, target, amount FROM transfers";
    if (actor.random().chance(0.7)) {
      return all;
    }
    actor.expectTag("SET", "SET LOCAL flow_min_rows = 0");
    if (actor.random().chance(0.5)) {
      return all + " ORDER BY amount";
    }
    actor.expectTag("SET", "SET LOCAL shuffle_min_rows = 0");
    // A row that is lost or doubled on either side changes the answer.
    return "SELECT a.id, min(a.source), min(b.target), sum(b.amount) FROM transfers a"
        + " FULL JOIN transfers b ON -a.id = -b.id GROUP BY a.id";
  }
}
