package io.massifdb.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.privilege.Rights;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PredefinedRolesTest {
  @Test
  void aCatalogThatStoresNoneAnswersForThem() {
    CatalogSnapshot catalog = CatalogSnapshot.empty();
    assertThat(Rights.of(catalog, "pg_monitor", false).has(PredefinedRole.READ_ALL_STATS)).isTrue();
    assertThat(catalog.roles()).isEmpty();
    assertThat(catalog.withPredefinedRoles(Set.of()).roles())
        .containsExactlyElementsOf(catalog.allRoles());
  }

  @Test
  void aUsersRoleKeepsItsNameAndGainsNothing() {
    RoleDescriptor own = RoleDescriptor.plain(20_000, "pg_read_all_stats");
    CatalogSnapshot catalog = CatalogSnapshot.empty().with(own).withPredefinedRoles(Set.of());
    assertThat(catalog.allRoles())
        .filteredOn(it -> it.name().equals(own.name()))
        .containsExactly(own);
    assertThat(Rights.of(catalog, own.name(), false).has(PredefinedRole.READ_ALL_STATS)).isFalse();
  }
}
