package io.massifdb.ddl.statement;

import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Ddl.ColumnDefinition;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts the actions of one ALTER TABLE into the order in which PostgreSQL runs them. So a statement
/// that sets something and drops it replaces the old one, wherever it writes the drop.
final class ActionOrder {
  private enum Pass {
    DROP,
    RETYPE,
    ADD_COLUMN,
    SET_EXPRESSION,
    SET_NOT_NULL,
    ADD_KEY,
    ADD_OTHER,
    REST
  }

  private ActionOrder() {}

  /// Actions of one pass keep their written order.
  static List<AlterAction> of(List<AlterAction> actions) {
    boolean addsKey = Each.any(actions, it -> pass(it) == Pass.ADD_KEY);
    return actions.stream()
        .flatMap(it -> addsKey ? withForeignKeysApart(it) : Stream.of(it))
        .sorted(Comparator.comparing(ActionOrder::pass))
        .toList();
  }

  /// A new column may refer to a key that the same statement adds, so its foreign keys wait for it.
  private static Stream<AlterAction> withForeignKeysApart(AlterAction action) {
    if (!(action instanceof AlterAction.AddColumn(var column, boolean ifNotExists))
        || ifNotExists) {
      return Stream.of(action);
    }
    Map<Boolean, List<TableConstraint>> byReference =
        column.constraints().stream()
            .collect(Collectors.partitioningBy(TableConstraint.Reference.class::isInstance));
    var plain =
        new ColumnDefinition(
            column.name(),
            column.type(),
            column.serial(),
            column.filling(),
            column.sequence(),
            column.nullable(),
            column.defaultValue(),
            byReference.getOrDefault(false, List.of()),
            column.storage());
    return Stream.concat(
        Stream.of(new AlterAction.AddColumn(plain, false)),
        byReference.getOrDefault(true, List.of()).stream()
            .map(it -> new AlterAction.AddConstraint(it, false)));
  }

  private static Pass pass(AlterAction action) {
    return switch (action) {
      case AlterAction.DropColumn _,
          AlterAction.DropConstraint _,
          AlterAction.DropExpression _,
          AlterAction.DropIdentity _ ->
          Pass.DROP;
      case AlterAction.SetDefault set -> set.value() == null ? Pass.DROP : Pass.ADD_OTHER;
      case AlterAction.SetNotNull set -> set.notNull() ? Pass.SET_NOT_NULL : Pass.DROP;
      case AlterAction.SetType _ -> Pass.RETYPE;
      case AlterAction.AddColumn _ -> Pass.ADD_COLUMN;
      case AlterAction.SetExpression _ -> Pass.SET_EXPRESSION;
      case AlterAction.AddConstraint(TableConstraint.Check _, _),
          AlterAction.AddConstraint(TableConstraint.Reference _, _),
          AlterAction.AddIdentity _ ->
          Pass.ADD_OTHER;
      case AlterAction.AddConstraint _ -> Pass.ADD_KEY;
      default -> Pass.REST;
    };
  }
}
