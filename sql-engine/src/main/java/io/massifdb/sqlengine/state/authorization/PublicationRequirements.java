package io.massifdb.sqlengine.state.authorization;

import static io.massifdb.sqlengine.state.authorization.Authorizer.refusal;

import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.ddl.DdlContext;
import io.massifdb.sqlfrontend.tree.PublicationChange;
import java.util.Optional;

/// The privilege checks of publication statements, for roles other than superusers.
public final class PublicationRequirements {
  private final DdlContext context;

  PublicationRequirements(DdlContext context) {
    this.context = context;
  }

  public void check(PublicationChange change) {
    switch (change) {
      case PublicationChange.Create it -> {
        context.requireOnDatabase("create");
        if (it.allTables()) {
          throw refusal("must be superuser to create FOR ALL TABLES publication");
        }
        publish(it.members());
      }
      case PublicationChange.AddMembers it -> own(it.name()).ifPresent(_ -> publish(it.members()));
      case PublicationChange.SetMembers it -> own(it.name()).ifPresent(_ -> publish(it.members()));
      case PublicationChange.DropMembers it -> own(it.name());
      case PublicationChange.SetOptions it -> own(it.name());
      case PublicationChange.SetOwner it ->
          own(it.name()).ifPresent(found -> checkOwnerChange(found, context.roleName(it.owner())));
      case PublicationChange.Rename it ->
          own(it.name()).ifPresent(_ -> context.requireOnDatabase("create"));
      case PublicationChange.Drop it -> it.names().forEach(this::own);
    }
  }

  private Optional<Publication> own(String name) {
    Optional<Publication> found =
        PublishedTable.find(name, context.databaseId(), context.catalog());
    found.ifPresent(it -> context.requireOwner("publication", name, it.owner()));
    return found;
  }

  /// Only superusers may publish a schema, since that covers tables that others create in it.
  private void publish(PublicationChange.Members members) {
    if (!members.schemas().isEmpty()) {
      throw refusal("must be superuser to publish the tables of a schema");
    }
    members
        .tables()
        .forEach(it -> context.findRelation(it.name()).ifPresent(context::requireOwner));
  }

  private void checkOwnerChange(Publication publication, String owner) {
    if (owner.equals(publication.owner().name(context.catalog()))) {
      return;
    }
    context.requireMember(owner);
    Rights rights = context.rights().ofRole(owner);
    if (!rights.may("create", context.database())) {
      throw Rights.denied("database", context.database().name());
    }
    if ((publication.allTables() || !publication.schemas().isEmpty()) && !rights.isUnrestricted()) {
      throw refusal(
          "permission denied to change owner of publication \"" + publication.name() + "\"");
    }
  }
}
