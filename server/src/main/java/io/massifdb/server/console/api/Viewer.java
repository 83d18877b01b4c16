package io.massifdb.server.console.api;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.pgwire.auth.Authentication;
import java.util.Comparator;
import java.util.List;

/// A console user, and how they authenticated.
public record Viewer(String user, Authentication authentication) {
  /// Anybody, where the cluster asks for no passwords.
  public static final Viewer TRUSTED = new Viewer("massif", new Authentication.Internal());

  public Rights rights(CatalogSnapshot catalog) {
    return Rights.of(catalog, user, authentication instanceof Authentication.Internal);
  }

  /// The databases that the viewer may connect to, `massif` and then the oldest first.
  public List<String> databases(CatalogSnapshot catalog) {
    Rights rights = rights(catalog);
    return catalog.databases().stream()
        .filter(it -> it.limits().allowConnections() && rights.in(it.id()).may("connect", it))
        .sorted(
            Comparator.comparing((DatabaseDescriptor it) -> !it.name().equals("massif"))
                .thenComparingLong(DatabaseDescriptor::id))
        .map(DatabaseDescriptor::name)
        .toList();
  }

  /// Leaves out the verifier.
  @Override
  public String toString() {
    return user;
  }
}
