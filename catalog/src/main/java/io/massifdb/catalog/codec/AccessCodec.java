package io.massifdb.catalog.codec;

import static io.massifdb.catalog.codec.DescriptorCodec.map;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.DatabaseLimits;
import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.DefinedCollation;
import io.massifdb.catalog.descriptor.LanguagePrivileges;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.catalog.grant.Membership;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.proto.CatalogProto.Database;
import io.massifdb.catalog.proto.CatalogProto.Grant;
import io.massifdb.catalog.proto.CatalogProto.Role;
import io.massifdb.catalog.proto.CatalogProto.Schema;
import io.massifdb.catalog.proto.CatalogProto.Setting;
import io.massifdb.catalog.proto.CatalogProto.Stored;
import io.massifdb.expression.collation.DatabaseLocale;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.UserCasts;
import io.massifdb.expression.datatype.UserCasts.UserCast;
import java.util.List;
import java.util.Optional;

/// The part of [DescriptorCodec] about databases, schemas, roles and privileges.
final class AccessCodec {
  private AccessCodec() {}

  static Database encode(DatabaseDescriptor database) {
    Database.Builder message = Database.newBuilder();
    InstallationCodec.encode(database.installations(), message);
    database
        .languages()
        .changed()
        .forEach((name, held) ->
            message
                .addLanguagesBuilder()
                .setName(name)
                .getUsageBuilder()
                .addAllPrivileges(encodeGrants(held)));
    if (!database.zone().isInherited()) {
      message.setZone(ZoneCodec.encode(database.zone()));
    }
    return message
        .setOwner(database.owner().storedName())
        .setOwnerId(database.owner().roleId())
        .addAllPrivileges(encodeGrants(database.privileges()))
        .addAllSettings(encodeSettings(database.settings()))
        .addAllDefaultPrivileges(map(database.defaultPrivileges(), AccessCodec::encodeDefaults))
        .addAllCasts(map(database.casts().casts(), AccessCodec::encodeCast))
        .setAllowConnections(database.limits().allowConnections())
        .setConnectionLimit(database.limits().connections())
        .setIsTemplate(database.limits().template())
        .setLocale(database.locale().name())
        .setIcuLocale(database.locale().icu())
        .addAllPublications(map(database.publications(), ReplicationCodec::encode))
        .addAllEventTriggers(map(database.eventTriggers(), EventTriggerCodec::encode))
        .build();
  }

  static DatabaseDescriptor decodeDatabase(Stored stored) {
    Database database = stored.getDatabase();
    LanguagePrivileges languages = LanguagePrivileges.INITIAL;
    for (Database.Language it : database.getLanguagesList()) {
      languages = languages.with(it.getName(), decodeGrants(it.getUsage().getPrivilegesList()));
    }
    return new DatabaseDescriptor(
        stored.getId(),
        stored.getName(),
        new Owner(database.getOwnerId(), database.getOwner()),
        decodeGrants(database.getPrivilegesList()),
        stored.getVersion(),
        decodeSettings(database.getSettingsList()),
        map(database.getDefaultPrivilegesList(), AccessCodec::decodeDefaults),
        new UserCasts(map(database.getCastsList(), AccessCodec::decodeCast)),
        new DatabaseLimits(
            database.getAllowConnections(),
            database.getConnectionLimit(),
            database.getIsTemplate()),
        map(database.getPublicationsList(), ReplicationCodec::decode),
        InstallationCodec.decode(database),
        ZoneCodec.decode(database.getZone()),
        languages,
        DeclarationCodec.comments(stored.getCommentsList()),
        new DatabaseLocale(database.getIcuLocale(), database.getLocale()),
        map(database.getEventTriggersList(), EventTriggerCodec::decode));
  }

  private static Database.Defaults encodeDefaults(DefaultPrivileges defaults) {
    return Database.Defaults.newBuilder()
        .setId(defaults.id())
        .setRoleId(defaults.roleId())
        .setSchemaId(defaults.schemaId())
        .setKind(Database.Defaults.Kind.valueOf(defaults.kind().name()))
        .addAllPrivileges(encodeGrants(defaults.privileges()))
        .build();
  }

  private static DefaultPrivileges decodeDefaults(Database.Defaults defaults) {
    return new DefaultPrivileges(
        defaults.getId(),
        defaults.getRoleId(),
        defaults.getSchemaId(),
        DefaultPrivileges.Kind.valueOf(defaults.getKind().name()),
        decodeGrants(defaults.getPrivilegesList()));
  }

  private static Database.Cast encodeCast(UserCast cast) {
    return Database.Cast.newBuilder()
        .setId(cast.id())
        .setSource(cast.source())
        .setTarget(cast.target())
        .setContext(Database.Cast.Context.valueOf(cast.context().name()))
        .setFunctionId(cast.functionId())
        .build();
  }

  private static UserCast decodeCast(Database.Cast cast) {
    return new UserCast(
        cast.getId(),
        cast.getSource(),
        cast.getTarget(),
        Casts.Context.valueOf(cast.getContext().name()),
        cast.getFunctionId());
  }

  static Schema encode(SchemaDescriptor schema) {
    return Schema.newBuilder()
        .addAllCollations(
            map(
                schema.collations(),
                it ->
                    Schema.NamedCollator.newBuilder()
                        .setId(it.id())
                        .setCollator(TypeCodec.encodeCollation(it.collation()))
                        .setOwnerId(it.ownerId())
                        .build()))
        .setDatabaseId(schema.databaseId())
        .setOwner(schema.owner().storedName())
        .setOwnerId(schema.owner().roleId())
        .addAllPrivileges(encodeGrants(schema.privileges()))
        .build();
  }

  static SchemaDescriptor decodeSchema(Stored stored) {
    Schema schema = stored.getSchema();
    return new SchemaDescriptor(
        stored.getId(),
        schema.getDatabaseId(),
        stored.getName(),
        new Owner(schema.getOwnerId(), schema.getOwner()),
        decodeGrants(schema.getPrivilegesList()),
        stored.getVersion(),
        map(
            schema.getCollationsList(),
            it ->
                new DefinedCollation(
                    it.getId(), TypeCodec.decodeCollation(it.getCollator()), it.getOwnerId())),
        DeclarationCodec.comments(stored.getCommentsList()));
  }

  static Role encode(RoleDescriptor role) {
    Role.Builder message =
        Role.newBuilder()
            .setLogin(role.login())
            .setSuperuser(role.superuser())
            .setCreateDatabase(role.createDatabase())
            .setCreateRole(role.createRole())
            .setInherit(role.inherit())
            .setReplication(role.replication())
            .setBypassRowSecurity(role.bypassRowSecurity())
            .setConnectionLimit(role.connectionLimit())
            .addAllSettings(encodeSettings(role.settings()));
    message.addAllMemberOf(map(role.memberOf(), AccessCodec::encodeMembership));
    Optional.ofNullable(role.scramVerifier()).ifPresent(message::setScramVerifier);
    Optional.ofNullable(role.validUntil()).ifPresent(message::setValidUntil);
    return message.build();
  }

  static RoleDescriptor decodeRole(Stored stored) {
    Role role = stored.getRole();
    return new RoleDescriptor(
        stored.getId(),
        stored.getName(),
        role.getLogin(),
        role.getSuperuser(),
        role.getCreateDatabase(),
        role.getCreateRole(),
        role.getInherit(),
        role.getConnectionLimit(),
        role.hasScramVerifier() ? role.getScramVerifier() : null,
        map(role.getMemberOfList(), AccessCodec::decodeMembership),
        stored.getVersion(),
        decodeSettings(role.getSettingsList()),
        role.hasValidUntil() ? Long.valueOf(role.getValidUntil()) : null,
        role.getReplication(),
        role.getBypassRowSecurity(),
        DeclarationCodec.comments(stored.getCommentsList()));
  }

  private static Role.MemberOf encodeMembership(Membership membership) {
    Role.MemberOf.Builder message =
        Role.MemberOf.newBuilder()
            .setRoleId(membership.roleId())
            .setAdmin(membership.admin())
            .setGrantorId(membership.grantorId())
            .setWithoutSet(!membership.set())
            .setTiedToGrantor(membership.tiedToGrantor());
    Optional.ofNullable(membership.inherit()).ifPresent(message::setInherit);
    return message.build();
  }

  private static Membership decodeMembership(Role.MemberOf stored) {
    return new Membership(
        stored.getRoleId(),
        stored.getAdmin(),
        stored.getGrantorId(),
        stored.hasInherit() ? Boolean.valueOf(stored.getInherit()) : null,
        !stored.getWithoutSet(),
        stored.getTiedToGrantor());
  }

  static List<Grant> encodeGrants(List<Privilege> privileges) {
    return map(
        privileges,
        it ->
            Grant.newBuilder()
                .setRoleId(it.roleId())
                .setName(it.name())
                .setColumnId(it.columnId())
                .setGrantable(it.grantable())
                .setRevokedFromOwner(it.roleId() == Privilege.REVOKED_FROM_OWNER)
                .setMaintain(it.name().equals(Privilege.MAINTAIN))
                .setGrantorId(it.grantorId())
                .build());
  }

  static List<Privilege> decodeGrants(List<Grant> grants) {
    return map(
        grants,
        it ->
            new Privilege(
                it.getRoleId(),
                it.getName(),
                it.getColumnId(),
                it.getGrantable(),
                it.getGrantorId()));
  }

  static List<Setting> encodeSettings(List<DefaultSetting> settings) {
    return map(
        settings,
        it ->
            Setting.newBuilder()
                .setDatabaseId(it.databaseId())
                .setName(it.name())
                .setValue(it.value())
                .build());
  }

  static List<DefaultSetting> decodeSettings(List<Setting> settings) {
    return map(settings, it -> new DefaultSetting(it.getDatabaseId(), it.getName(), it.getValue()));
  }
}
