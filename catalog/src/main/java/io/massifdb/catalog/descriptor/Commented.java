package io.massifdb.catalog.descriptor;

/// A descriptor that holds [ObjectComments].
public interface Commented {

  ObjectComments comments();

  /// Leaves the version as it is.
  Descriptor withComments(ObjectComments changed);
}
