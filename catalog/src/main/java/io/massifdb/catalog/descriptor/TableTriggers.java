package io.massifdb.catalog.descriptor;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The triggers of a table or a view.
///
/// @param list in the order in which they fire, which is that of their names
/// @param foreignKeysDisabled after DISABLE TRIGGER ALL: changes of this table neither check nor
///   act on foreign keys, which are triggers in PostgreSQL
/// @param laterKeys the oids of the keys that were added after that statement, which work as usual
public record TableTriggers(List<Trigger> list, boolean foreignKeysDisabled, List<Long> laterKeys) {

  private static final Comparator<Trigger> ORDER =
      Comparator.comparing(
          it -> it.name().getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

  public static final TableTriggers NONE = new TableTriggers(List.of(), false);

  public TableTriggers {
    list = list.stream().sorted(ORDER).toList();
    laterKeys = List.copyOf(laterKeys);
  }

  public TableTriggers(List<Trigger> list, boolean foreignKeysDisabled) {
    this(list, foreignKeysDisabled, List.of());
  }

  /// Whether changes of this table neither check nor act on the key.
  public boolean disables(ForeignKey key) {
    return foreignKeysDisabled && !laterKeys.contains(key.oid());
  }

  public Optional<Trigger> named(String name) {
    return list.stream().filter(it -> it.name().equals(name)).findFirst();
  }

  public boolean has(long oid) {
    return list.stream().anyMatch(it -> it.oid() == oid);
  }

  /// Whether an INSTEAD OF trigger handles the event.
  public boolean replaces(Trigger.Event event) {
    return list.stream()
        .anyMatch(it -> it.time() == Trigger.Time.INSTEAD_OF && it.events().contains(event));
  }

  /// Adds the trigger, or replaces the one with its oid.
  public TableTriggers with(Trigger trigger) {
    List<Trigger> all = new ArrayList<>(without(it -> it.oid() == trigger.oid()).list);
    all.add(trigger);
    return new TableTriggers(all, foreignKeysDisabled, laterKeys);
  }

  public TableTriggers without(Predicate<Trigger> dropped) {
    return new TableTriggers(
        list.stream().filter(dropped.negate()).toList(), foreignKeysDisabled, laterKeys);
  }
}
