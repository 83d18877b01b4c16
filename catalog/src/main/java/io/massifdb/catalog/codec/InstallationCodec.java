package io.massifdb.catalog.codec;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.BuiltInGrants;
import io.massifdb.catalog.descriptor.DefinedConfiguration;
import io.massifdb.catalog.descriptor.DefinedDictionary;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SearchObject.Header;
import io.massifdb.catalog.proto.CatalogProto.Database;
import io.massifdb.catalog.proto.CatalogProto.SearchObject;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.search.Configurations;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.search.DictionaryTemplate;
import io.massifdb.expression.search.TokenKind;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The part of [DescriptorCodec] about extensions and text search.
final class InstallationCodec {
  private InstallationCodec() {}

  static void encode(Installations installations, Database.Builder database) {
    for (InstalledExtension it : installations.extensions()) {
      Database.Extension.Builder message =
          database
              .addExtensionsBuilder()
              .setName(it.extension().sqlName())
              .setSchemaId(it.schemaId())
              .setOwnerId(it.ownerId());
      Optional.ofNullable(it.comment()).ifPresent(message::setComment);
      message.addAllObjects(encode(it.grants()));
    }
    database.addAllCoreObjects(encode(installations.coreGrants()));
    for (var each : installations.searchObjects()) {
      SearchObject.Builder message =
          database
              .addSearchObjectsBuilder()
              .setNumber(Math.toIntExact(each.oid()))
              .setName(each.name())
              .setSchemaId(each.schemaId())
              .setOwner(each.owner().storedName())
              .setOwnerId(each.owner().roleId());
      Optional.ofNullable(each.header().comment()).ifPresent(message::setComment);
      switch (each) {
        case DefinedConfiguration it ->
            it.mapping()
                .forEach((kind, dictionaries) ->
                    message
                        .addMappingsBuilder()
                        .setToken(kind.name())
                        .addAllDictionaries(
                            Each.map(dictionaries, dictionary -> (int) dictionary.oid())));
        case DefinedDictionary it -> {
          message.setTemplate(it.template().name());
          it.options()
              .forEach((name, value) -> message.addOptionsBuilder().setName(name).setValue(value));
        }
      }
    }
  }

  static Installations decode(Database database) {
    List<InstalledExtension> extensions =
        Each.map(database.getExtensionsList(), InstallationCodec::extension);
    BuiltInGrants core = grants(database.getCoreObjectsList());
    if (database.getSearchObjectsCount() == 0) {
      return new Installations(extensions, List.of(), core);
    }
    List<DefinedDictionary> defined =
        database.getSearchObjectsList().stream()
            .filter(it -> !it.getTemplate().isEmpty())
            .map(InstallationCodec::dictionary)
            .toList();
    Map<Long, Dictionary> dictionaries = new HashMap<>();
    Configurations.dictionaries().forEach(it -> dictionaries.put(it.oid(), it));
    defined.forEach(it -> dictionaries.put(it.oid(), it.dictionary()));
    Stream<DefinedConfiguration> configurations =
        database.getSearchObjectsList().stream()
            .filter(it -> it.getTemplate().isEmpty())
            .map(it -> configuration(it, dictionaries));
    return new Installations(
        extensions, List.copyOf(Stream.concat(defined.stream(), configurations).toList()), core);
  }

  private static InstalledExtension extension(Database.Extension message) {
    return new InstalledExtension(
        requireNonNull(Extension.named(message.getName())),
        message.getSchemaId(),
        message.hasComment() ? message.getComment() : null,
        message.getOwnerId(),
        grants(message.getObjectsList()));
  }

  private static List<Database.BuiltIn> encode(BuiltInGrants grants) {
    return grants.changed().entrySet().stream()
        .map(it ->
            Database.BuiltIn.newBuilder()
                .setKey(it.getKey())
                .addAllPrivileges(AccessCodec.encodeGrants(it.getValue()))
                .build())
        .toList();
  }

  private static BuiltInGrants grants(List<Database.BuiltIn> objects) {
    return new BuiltInGrants(
        objects.stream()
            .collect(
                Collectors.toMap(
                    Database.BuiltIn::getKey,
                    it -> AccessCodec.decodeGrants(it.getPrivilegesList()))));
  }

  private static Header header(SearchObject message) {
    return new Header(
        message.getNumber(),
        message.getName(),
        message.getSchemaId(),
        new Owner(message.getOwnerId(), message.getOwner()),
        message.hasComment() ? message.getComment() : null);
  }

  private static DefinedDictionary dictionary(SearchObject message) {
    Map<String, String> options = new LinkedHashMap<>();
    message.getOptionsList().forEach(it -> options.put(it.getName(), it.getValue()));
    return new DefinedDictionary(
        header(message), DictionaryTemplate.valueOf(message.getTemplate()), options);
  }

  private static DefinedConfiguration configuration(
      SearchObject message, Map<Long, Dictionary> dictionaries) {
    Map<TokenKind, List<Dictionary>> mapping = new EnumMap<>(TokenKind.class);
    for (SearchObject.Mapping each : message.getMappingsList()) {
      mapping.put(
          TokenKind.valueOf(each.getToken()),
          Each.map(
              each.getDictionariesList(),
              oid -> requireNonNull(dictionaries.get(oid.longValue()))));
    }
    return new DefinedConfiguration(header(message), mapping);
  }
}
