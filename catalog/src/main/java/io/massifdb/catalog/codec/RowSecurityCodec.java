package io.massifdb.catalog.codec;

import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.proto.CatalogProto.Security;
import io.massifdb.expression.collect.Each;
import java.util.Optional;
import java.util.Set;

/// The part of [DescriptorCodec] about policies.
final class RowSecurityCodec {
  private RowSecurityCodec() {}

  static Security encode(RowSecurity security) {
    Security.Builder message = Security.newBuilder();
    security.options().stream()
        .sorted()
        .forEach(it -> message.addOptions(Security.Option.valueOf(it.name())));
    for (Policy policy : security.policies()) {
      Security.Policy.Builder each =
          message
              .addPoliciesBuilder()
              .setId(policy.id())
              .setName(policy.name())
              .setCommand(Security.Command.valueOf(policy.command().name()))
              .setPermissive(policy.permissive());
      policy.roleIds().forEach(id -> each.addRolesBuilder().setRoleId(id));
      Optional.ofNullable(policy.usingSql()).ifPresent(each::setUsingSql);
      Optional.ofNullable(policy.checkSql()).ifPresent(each::setCheckSql);
    }
    return message.build();
  }

  static RowSecurity decode(Security message) {
    return new RowSecurity(
        Set.copyOf(Each.map(message.getOptionsList(), it -> RowSecurity.Option.valueOf(it.name()))),
        Each.map(message.getPoliciesList(), RowSecurityCodec::decode));
  }

  private static Policy decode(Security.Policy policy) {
    return new Policy(
        policy.getId(),
        policy.getName(),
        Policy.Command.valueOf(policy.getCommand().name()),
        policy.getPermissive(),
        Each.map(policy.getRolesList(), Security.Subject::getRoleId),
        policy.hasUsingSql() ? policy.getUsingSql() : null,
        policy.hasCheckSql() ? policy.getCheckSql() : null);
  }
}
