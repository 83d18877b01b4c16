package io.massifdb.catalog.descriptor;

import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.search.DictionaryTemplate;
import java.util.Map;

/// What CREATE TEXT SEARCH DICTIONARY has recorded in a database.
///
/// @param options in the order in which they were given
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
