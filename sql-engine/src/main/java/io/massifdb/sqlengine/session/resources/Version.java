package io.massifdb.sqlengine.session.resources;

/// The product's version number. `VersionTest` holds it equal to that of the poms.
public final class Version {
  public static final String NUMBER = "0.4.0";

  private Version() {}
}
