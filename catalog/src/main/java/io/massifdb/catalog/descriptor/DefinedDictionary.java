package io.massifdb.catalog.descriptor;

import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.search.DictionaryTemplate;
import java.util.Map;

/// A user-defined text search dictionary.
///
/// @param options in the order given
public record DefinedDictionary(
    Header header, DictionaryTemplate template, Map<String, String> options)
    implements SearchObject {
  public Dictionary dictionary() {
    return template.make(oid(), name(), options);
  }

  @Override
  public Kind kind() {
    return Kind.DICTIONARY;
  }

  @Override
  public DefinedDictionary with(Header newHeader) {
    return new DefinedDictionary(newHeader, template, options);
  }
}
