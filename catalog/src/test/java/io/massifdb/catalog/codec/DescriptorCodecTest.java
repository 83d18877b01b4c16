package io.massifdb.catalog.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.descriptor.TypeDeclaration;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.catalog.proto.CatalogProto;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.kvapi.FormatFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DescriptorCodecTest {
  @Test
  void everyDescriptorComesBackAsItWas() {
    for (Descriptor descriptor : SampleDescriptors.all()) {
      byte[] bytes = DescriptorCodec.encode(descriptor);
      assertThat(DescriptorCodec.isLegacy(bytes)).isFalse();
      assertThat(DescriptorCodec.decode(bytes)).isEqualTo(descriptor);
    }
  }

  @Test
  void theDeclarationOfATypeIsStoredAndNeedsItsFormat() {
    TypeDescriptor plain =
        SampleDescriptors.all().stream()
            .flatMap(it ->
                it instanceof TypeDescriptor type && type.isDomain()
                    ? Stream.of(type)
                    : Stream.empty())
            .findFirst()
            .orElseThrow();
    assertThat(DescriptorFormatCodec.featureOf(plain)).isEqualTo(FormatFeature.BASE);
    for (TypeDeclaration declared :
        List.of(new TypeDeclaration(List.of("c"), ""), new TypeDeclaration(List.of(), "C"))) {
      TypeDescriptor type = plain.withDeclaration(declared);
      assertThat(DescriptorCodec.decode(DescriptorCodec.encode(type))).isEqualTo(type);
      assertThat(DescriptorFormatCodec.featureOf(type)).isEqualTo(FormatFeature.BASE);
    }
  }

  @Test
  void descriptorsOfFormat2AreRead() throws IOException {
    assertThat(format2())
        .allMatch(DescriptorCodec::isLegacy)
        .map(DescriptorCodec::decode)
        .isEqualTo(SampleDescriptors.all());
  }

  private static List<byte[]> format2() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/format-2.hex")).stream()
        .map(HexFormat.of()::parseHex)
        .toList();
  }

  @Test
  void everyEnumConstantCanBeStored() {
    Map.of(
            SchemaState.class,
            CatalogProto.State.class,
            TableDescriptor.Kind.class,
            CatalogProto.Table.Kind.class,
            TableProperties.OnCommit.class,
            CatalogProto.Table.OnCommit.class,
            TableProperties.CheckOption.class,
            CatalogProto.Table.CheckOption.class,
            ColumnDescriptor.Filling.class,
            CatalogProto.Column.Filling.class,
            ForeignKey.Action.class,
            CatalogProto.Reference.Action.class,
            ForeignKey.Timing.class,
            CatalogProto.Reference.Timing.class,
            DefaultPrivileges.Kind.class,
            CatalogProto.Database.Defaults.Kind.class,
            Casts.Context.class,
            CatalogProto.Database.Cast.Context.class)
        .forEach((ours, stored) -> assertThat(names(stored)).containsAll(names(ours)));
  }

  private static List<String> names(Class<?> type) {
    return Arrays.stream(type.getEnumConstants()).map(Object::toString).toList();
  }

  @Test
  void damageIsNoticed() throws IOException {
    for (byte[] bytes :
        List.of(DescriptorCodec.encode(SampleDescriptors.table()), format2().getFirst())) {
      for (int length : new int[] {0, 1, bytes.length - 1, bytes.length + 1}) {
        assertThatThrownBy(() -> DescriptorCodec.decode(Arrays.copyOf(bytes, length)))
            .isInstanceOf(AssertionError.class);
      }
    }
  }

  @Test
  void aTableChecksItself() {
    TableDescriptor table = SampleDescriptors.table();
    assertThatThrownBy(() ->
            table.withPrimary(
                new IndexDescriptor(
                    1,
                    1,
                    "p",
                    true,
                    List.of(IndexColumn.ascending(99)),
                    List.of(),
                    SchemaState.PUBLIC,
                    true,
                    null)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("99");
  }
}
