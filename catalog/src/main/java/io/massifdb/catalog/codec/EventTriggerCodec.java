package io.massifdb.catalog.codec;

import io.massifdb.catalog.descriptor.EventTrigger;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.proto.CatalogProto;

/// The part of [DescriptorCodec] about event triggers.
final class EventTriggerCodec {
  private EventTriggerCodec() {}

  static CatalogProto.EventTrigger encode(EventTrigger trigger) {
    return CatalogProto.EventTrigger.newBuilder()
        .setId(trigger.id())
        .setName(trigger.name())
        .setOwner(trigger.owner().storedName())
        .setOwnerId(trigger.owner().roleId())
        .setEvent(CatalogProto.EventTrigger.Event.valueOf(trigger.event().name()))
        .addAllTags(trigger.tags())
        .setFunctionId(trigger.functionId())
        .setMode(CatalogProto.Trigger.Mode.valueOf(trigger.mode().name()))
        .build();
  }

  static EventTrigger decode(CatalogProto.EventTrigger message) {
    return new EventTrigger(
        message.getId(),
        message.getName(),
        new Owner(message.getOwnerId(), message.getOwner()),
        EventTrigger.Event.valueOf(message.getEvent().name()),
        message.getTagsList(),
        message.getFunctionId(),
        Trigger.Mode.valueOf(message.getMode().name()));
  }
}
