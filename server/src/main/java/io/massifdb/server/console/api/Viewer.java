package io.massifdb.server.console.api;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.pgwire.auth.Authentication;

/** Who looks at the console, and why they were let in. */
public record Viewer(String user, Authentication authentication) {
  /** Anybody, where the cluster asks for no passwords. */
  public static final Viewer TRUSTED = new Viewer("massif", new Authentication.Trust());

  public Rights rights(CatalogSnapshot catalog) {
    return Rights.of(catalog, user, authentication instanceof Authentication.Trust);
  }

  /** Leaves out the verifier. */
  @Override
  public String toString() {
    return user;
  }
}
