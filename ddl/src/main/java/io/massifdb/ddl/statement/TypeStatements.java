package io.massifdb.ddl.statement;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.cascade.TypeDrops;
import io.massifdb.ddl.collation.CollationRefresh;
import io.massifdb.ddl.extension.DefinedTypes;
import io.massifdb.ddl.routine.CastFunction;
import io.massifdb.ddl.type.CastDefinitions;
import io.massifdb.ddl.type.CollationDefinitions;
import io.massifdb.ddl.type.CompositeFields;
import io.massifdb.ddl.type.DomainNotNulls;
import io.massifdb.ddl.type.Domains;
import io.massifdb.ddl.type.RangeTypes;
import io.massifdb.ddl.type.TypeDefinitions;
import io.massifdb.sqlfrontend.tree.TypeChange;

/// Hands each statement about a type, domain, collation or cast to its class.

public final class TypeStatements {
  private TypeStatements() {}

  public static SchemaChange define(TypeChange change, DdlContext context) {
    SchemaChange result = dispatch(change, context);
    DefinedTypes.requireKept(result.catalog(), context);
    return result;
  }

  private static SchemaChange dispatch(TypeChange change, DdlContext context) {
    return switch (change) {
      case TypeChange.CreateEnum create ->
          TypeDefinitions.createEnum(create, context.forCreating(create.name(), false));
      case TypeChange.CreateComposite create ->
          TypeDefinitions.createComposite(create, context.forCreating(create.name(), false));
      case TypeChange.CreateRange create ->
          RangeTypes.create(create, context.forCreating(create.name(), false));
      case TypeChange.CreateDomain create ->
          Domains.create(create, context.forCreating(create.name(), false));
      case TypeChange.AddLabel add -> TypeDefinitions.addLabel(add, context);
      case TypeChange.RenameLabel(var name, String label, String newLabel) ->
          TypeDefinitions.renameLabel(
              TypeDefinitions.type(name, false, context), label, newLabel, context);
      case TypeChange.Rename(var name, boolean domain, String newName) -> {
        TypeDescriptor type = TypeDefinitions.type(name, domain, context);
        TypeDefinitions.requireFree(type.schemaId(), newName, context);
        yield TypeDefinitions.store(
            DomainNotNulls.beforeRename(type, context),
            newName,
            type.schemaId(),
            type.owner(),
            context);
      }
      case TypeChange.SetSchema(var name, boolean domain, var schema) -> {
        TypeDescriptor type = TypeDefinitions.type(name, domain, context);
        long target = context.destination(type, last(schema)).id();
        TypeDefinitions.requireFree(target, type.name(), context);
        yield TypeDefinitions.store(type, type.name(), target, type.owner(), context);
      }
      case TypeChange.SetOwner(var name, boolean domain, var owner) -> {
        TypeDescriptor type = TypeDefinitions.type(name, domain, context);
        yield TypeDefinitions.store(
            type, type.name(), type.schemaId(), context.newOwner(owner, type.owner()), context);
      }
      case TypeChange.SetDomainDefault set -> Domains.setDefault(set, context);
      case TypeChange.SetDomainNotNull set -> Domains.setNotNull(set, context);
      case TypeChange.AddDomainCheck add -> Domains.addCheck(add, context);
      case TypeChange.DropDomainCheck drop -> Domains.dropCheck(drop, context);
      case TypeChange.RenameDomainCheck rename -> Domains.renameCheck(rename, context);
      case TypeChange.ValidateDomainCheck validate -> Domains.validateCheck(validate, context);
      case TypeChange.AlterFields alter -> CompositeFields.alter(alter, context);
      case TypeChange.CreateCollation create ->
          CollationDefinitions.create(create, context.forCreating(create.name(), false));
      case TypeChange.SetCollationOwner set -> CollationDefinitions.setOwner(set, context);
      case TypeChange.AlterCollation alter -> CollationDefinitions.alter(alter, context);
      case TypeChange.RefreshCollations refresh -> CollationRefresh.refresh(refresh, context);
      case TypeChange.DropCollations drop -> CollationDefinitions.drop(drop, context);
      case TypeChange.CreateCast create ->
          CastDefinitions.create(create, () -> CastFunction.of(create, context), context);
      case TypeChange.DropCast drop -> CastDefinitions.drop(drop, context);
      case TypeChange.Drop drop -> TypeDrops.drop(drop, context);
    };
  }
}
