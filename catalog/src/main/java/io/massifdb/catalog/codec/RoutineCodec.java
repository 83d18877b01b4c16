package io.massifdb.catalog.codec;

import static io.massifdb.catalog.codec.DescriptorCodec.map;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.proto.CatalogProto.Routine;
import io.massifdb.catalog.proto.CatalogProto.Stored;
import io.massifdb.catalog.routine.AggregateParts;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.catalog.routine.RoutineParameter;
import java.util.Optional;

/// The part of [DescriptorCodec] about routines.
final class RoutineCodec {
  private RoutineCodec() {}

  static Routine encode(RoutineDescriptor routine) {
    RoutineBody body = routine.body();
    RoutineOptions options = routine.options();
    Routine.Builder message =
        Routine.newBuilder()
            .setDatabaseId(routine.databaseId())
            .setSchemaId(routine.schemaId())
            .setOwner(routine.owner().storedName())
            .setOwnerId(routine.owner().roleId())
            .addAllPrivileges(AccessCodec.encodeGrants(routine.privileges()))
            .setKind(Routine.Kind.valueOf(routine.kind().name()))
            .addAllParameters(map(routine.parameters(), RoutineCodec::encode))
            .setResult(TypeCodec.encodeType(routine.result()))
            .setReturnsSet(routine.returnsSet())
            .setLanguage(body.language())
            .setSource(body.source())
            .setForm(Routine.Form.valueOf(body.form().name()))
            .addAllSearchPath(body.searchPath())
            .setVolatility(Routine.Volatility.valueOf(options.volatility().name()))
            .setStrict(options.strict())
            .setSecurityDefiner(options.securityDefiner())
            .setLeakproof(options.leakproof())
            .setParallel(Routine.Parallel.valueOf(options.parallel().name()))
            .setCost(options.cost())
            .setRows(options.rows())
            .addAllSettings(AccessCodec.encodeSettings(options.settings()));
    body.references().forEach(id -> message.addReferencesBuilder().setObjectId(id));
    Optional.ofNullable(body.aggregate()).ifPresent(it -> message.setAggregate(encode(it)));
    Optional.ofNullable(routine.comment()).ifPresent(message::setComment);
    return message.build();
  }

  static RoutineDescriptor decode(Stored stored) {
    Routine routine = stored.getRoutine();
    return new RoutineDescriptor(
        stored.getId(),
        routine.getDatabaseId(),
        routine.getSchemaId(),
        stored.getName(),
        stored.getVersion(),
        new Owner(routine.getOwnerId(), routine.getOwner()),
        AccessCodec.decodeGrants(routine.getPrivilegesList()),
        RoutineDescriptor.Kind.valueOf(routine.getKind().name()),
        map(routine.getParametersList(), RoutineCodec::decode),
        TypeCodec.decodeType(routine.getResult()),
        routine.getReturnsSet(),
        new RoutineBody(
            routine.getLanguage(),
            routine.getSource(),
            RoutineBody.Form.valueOf(routine.getForm().name()),
            routine.getSearchPathList(),
            map(routine.getReferencesList(), Routine.Use::getObjectId),
            routine.hasAggregate() ? decode(routine.getAggregate()) : null),
        new RoutineOptions(
            RoutineOptions.Volatility.valueOf(routine.getVolatility().name()),
            routine.getStrict(),
            routine.getSecurityDefiner(),
            routine.getLeakproof(),
            RoutineOptions.Parallel.valueOf(routine.getParallel().name()),
            routine.getCost(),
            routine.getRows(),
            AccessCodec.decodeSettings(routine.getSettingsList())),
        routine.hasComment() ? routine.getComment() : null);
  }

  private static Routine.Parameter encode(RoutineParameter parameter) {
    Routine.Parameter.Builder message =
        Routine.Parameter.newBuilder()
            .setName(parameter.name())
            .setMode(Routine.Parameter.Mode.valueOf(parameter.mode().name()))
            .setType(TypeCodec.encodeType(parameter.type()));
    Optional.ofNullable(parameter.defaultSql()).ifPresent(message::setDefaultSql);
    return message.build();
  }

  private static RoutineParameter decode(Routine.Parameter parameter) {
    return new RoutineParameter(
        parameter.getName(),
        RoutineParameter.Mode.valueOf(parameter.getMode().name()),
        TypeCodec.decodeType(parameter.getType()),
        parameter.hasDefaultSql() ? parameter.getDefaultSql() : null);
  }

  private static Routine.Aggregate encode(AggregateParts parts) {
    Routine.Aggregate.Builder message =
        Routine.Aggregate.newBuilder()
            .setTransition(encode(parts.transition()))
            .setState(TypeCodec.encodeType(parts.state()))
            .setFinishExtra(parts.finishExtra());
    Optional.ofNullable(parts.initial()).ifPresent(message::setInitial);
    Optional.ofNullable(parts.finish()).ifPresent(it -> message.setFinish(encode(it)));
    Optional.ofNullable(parts.combine()).ifPresent(it -> message.setCombine(encode(it)));
    return message.build();
  }

  private static AggregateParts decode(Routine.Aggregate parts) {
    return new AggregateParts(
        decode(parts.getTransition()),
        TypeCodec.decodeType(parts.getState()),
        parts.hasInitial() ? parts.getInitial() : null,
        parts.hasFinish() ? decode(parts.getFinish()) : null,
        parts.getFinishExtra(),
        parts.hasCombine() ? decode(parts.getCombine()) : null);
  }

  private static Routine.Use encode(AggregateParts.Support function) {
    return Routine.Use.newBuilder().setObjectId(function.id()).setName(function.name()).build();
  }

  private static AggregateParts.Support decode(Routine.Use function) {
    return new AggregateParts.Support(function.getObjectId(), function.getName());
  }
}
