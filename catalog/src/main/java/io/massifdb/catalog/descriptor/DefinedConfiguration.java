package io.massifdb.catalog.descriptor;

import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.search.TokenKind;
import java.util.List;
import java.util.Map;

/// A user-defined text search configuration.
public record DefinedConfiguration(Header header, Map<TokenKind, List<Dictionary>> mapping)
    implements SearchObject {
  public Configuration configuration() {
    return new Configuration(oid(), name(), mapping);
  }

  @Override
  public Kind kind() {
    return Kind.CONFIGURATION;
  }

  @Override
  public DefinedConfiguration with(Header newHeader) {
    return new DefinedConfiguration(newHeader, mapping);
  }
}
