package io.massifdb.catalog.codec;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.proto.CatalogProto;
import io.massifdb.expression.collect.Each;
import java.util.Optional;
import java.util.stream.Collectors;

/// The part of [DescriptorCodec] about triggers.
final class TriggerCodec {
  private TriggerCodec() {}

  static CatalogProto.Triggers encode(TableTriggers triggers) {
    return CatalogProto.Triggers.newBuilder()
        .addAllTriggers(Each.map(triggers.list(), TriggerCodec::encodeTrigger))
        .setForeignKeysDisabled(triggers.foreignKeysDisabled())
        .addAllLaterKeyIds(triggers.laterKeys())
        .build();
  }

  static TableTriggers decode(CatalogProto.Triggers triggers) {
    return new TableTriggers(
        Each.map(triggers.getTriggersList(), TriggerCodec::decodeTrigger),
        triggers.getForeignKeysDisabled(),
        triggers.getLaterKeyIdsList());
  }

  private static CatalogProto.Trigger encodeTrigger(Trigger trigger) {
    CatalogProto.Trigger.Builder message =
        CatalogProto.Trigger.newBuilder()
            .setOid(trigger.oid())
            .setName(trigger.name())
            .setTime(CatalogProto.Trigger.Time.valueOf(trigger.time().name()))
            .setForEachRow(trigger.forEachRow())
            .addAllColumnIds(trigger.columnIds())
            .setFunctionId(trigger.action().functionId())
            .addAllArguments(trigger.action().arguments())
            .setOldTable(trigger.oldTable())
            .setNewTable(trigger.newTable())
            .setByGrantee(trigger.byGrantee())
            .setMode(CatalogProto.Trigger.Mode.valueOf(trigger.mode().name()));
    trigger
        .events()
        .forEach(it -> message.addEvents(CatalogProto.Trigger.Event.valueOf(it.name())));
    Optional.ofNullable(trigger.action().builtIn()).ifPresent(it -> message.setBuiltIn(it.name()));
    Optional.ofNullable(trigger.conditionSql()).ifPresent(message::setConditionSql);
    Optional.ofNullable(trigger.comment()).ifPresent(message::setComment);
    Trigger.Constraint constraint = trigger.constraint();
    if (constraint != null) {
      message
          .getConstraintBuilder()
          .setTiming(CatalogProto.Reference.Timing.valueOf(constraint.timing().name()))
          .setReferencedTableId(constraint.referencedTableId());
    }
    return message.build();
  }

  private static Trigger decodeTrigger(CatalogProto.Trigger trigger) {
    return new Trigger(
        trigger.getOid(),
        trigger.getName(),
        Trigger.Time.valueOf(trigger.getTime().name()),
        trigger.getEventsList().stream()
            .map(it -> Trigger.Event.valueOf(it.name()))
            .collect(Collectors.toSet()),
        trigger.getForEachRow(),
        trigger.getColumnIdsList(),
        trigger.hasConditionSql() ? trigger.getConditionSql() : null,
        new Trigger.Action(
            trigger.getFunctionId(),
            trigger.hasBuiltIn() ? Trigger.BuiltIn.valueOf(trigger.getBuiltIn()) : null,
            trigger.getArgumentsList()),
        trigger.getOldTable(),
        trigger.getNewTable(),
        trigger.hasConstraint()
            ? new Trigger.Constraint(
                ForeignKey.Timing.valueOf(trigger.getConstraint().getTiming().name()),
                trigger.getConstraint().getReferencedTableId())
            : null,
        Trigger.Mode.valueOf(trigger.getMode().name()),
        trigger.hasComment() ? trigger.getComment() : null,
        trigger.getByGrantee());
  }
}
