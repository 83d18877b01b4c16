package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.extension.DefinedConfiguration;
import io.massifdb.catalog.extension.Installations;
import io.massifdb.catalog.extension.InstalledExtension;
import io.massifdb.catalog.proto.CatalogProto.Database;
import io.massifdb.catalog.proto.CatalogProto.SearchConfiguration;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.extension.Extension;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.Configurations;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.search.TokenKind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The part of [DescriptorCodec] about extensions and text search configurations.
final class InstallationCodec {
  private InstallationCodec() {}

  static void encode(Installations installations, Database.Builder database) {
    for (InstalledExtension it : installations.extensions()) {
      Database.Extension.Builder message =
          database
              .addExtensionsBuilder()
              .setName(it.extension().sqlName())
              .setSchemaId(it.schemaId());
      Optional.ofNullable(it.comment()).ifPresent(message::setComment);
    }
    for (DefinedConfiguration it : installations.configurations()) {
      SearchConfiguration.Builder message =
          database
              .addSearchConfigurationsBuilder()
              .setNumber((int) it.oid())
              .setName(it.name())
              .setSchemaId(it.schemaId())
              .setOwner(it.owner());
      Optional.ofNullable(it.comment()).ifPresent(message::setComment);
      it.configuration()
          .mapping()
          .forEach((kind, dictionaries) ->
              message
                  .addMappingsBuilder()
                  .setToken(kind.name())
                  .addAllDictionaries(Each.map(dictionaries, Dictionary::name)));
    }
  }

  static Installations decode(Database database) {
    return new Installations(
        Each.map(
            database.getExtensionsList(),
            it ->
                new InstalledExtension(
                    requireNonNull(Extension.named(it.getName())),
                    it.getSchemaId(),
                    it.hasComment() ? it.getComment() : null)),
        Each.map(database.getSearchConfigurationsList(), InstallationCodec::decode));
  }

  private static DefinedConfiguration decode(SearchConfiguration message) {
    Map<TokenKind, List<Dictionary>> mapping = new EnumMap<>(TokenKind.class);
    for (SearchConfiguration.Mapping each : message.getMappingsList()) {
      mapping.put(
          TokenKind.valueOf(each.getToken()),
          Each.map(
              each.getDictionariesList(), name -> requireNonNull(Configurations.dictionary(name))));
    }
    return new DefinedConfiguration(
        new Configuration(message.getNumber(), message.getName(), mapping),
        message.getSchemaId(),
        message.getOwner(),
        message.hasComment() ? message.getComment() : null);
  }
}
