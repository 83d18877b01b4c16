package io.massifdb.ddl.grant;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.grant.Membership;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.privilege.Rights;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Grants that only an earlier release could store.
class GrantChainsTest {
  private static final long GROUP = 101;
  private static final long MEMBER = 102;
  private static final long OTHER = 103;
  private static final Privilege ROOT = option(Privilege.PUBLIC, GROUP);
  private static final CatalogSnapshot ROLES =
      CatalogSnapshot.empty()
          .with(RoleDescriptor.plain(GROUP, "group"))
          .with(
              RoleDescriptor.plain(MEMBER, "member")
                  .withMemberOf(List.of(new Membership(GROUP, false, 0))))
          .with(RoleDescriptor.plain(OTHER, "other"));

  private final GrantChains chains = new GrantChains(Rights.of(ROLES, "admin", true), Owner.NOBODY);

  private static Privilege option(long from, long to) {
    return new Privilege(to, "select", 0, true, from);
  }

  @Test
  void aCircleDoesNotHoldItselfUp() {
    Privilege out = option(GROUP, OTHER);
    Privilege back = option(OTHER, GROUP);
    assertThat(chains.withoutAbandoned(List.of(back, out, ROOT), List.of(back, out))).isEmpty();
    assertThat(chains.withoutAbandoned(List.of(back, out, ROOT), List.of(out, ROOT)))
        .containsExactly(out, ROOT);
  }

  @Test
  void aMembersGrantGoesWithTheOptionOfItsGroup() {
    Privilege passed = option(MEMBER, OTHER);
    assertThat(chains.withoutAbandoned(List.of(ROOT, passed), List.of(passed))).isEmpty();
  }

  @Test
  void aRevokeLeavesAGrantThatDidNotDependOnIt() {
    Privilege stray = option(OTHER, MEMBER);
    assertThat(chains.withoutAbandoned(List.of(ROOT, stray), List.of(stray)))
        .containsExactly(stray);
  }
}
