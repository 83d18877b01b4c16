package io.massifdb.shell.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.shell.input.TextEncoding;
import io.massifdb.shell.input.Variables;
import io.massifdb.shell.script.Context;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.Prompter;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlCompleterTest {
  private static final SchemaNames.Names NAMES =
      new SchemaNames.Names(
          List.of(
              new SchemaNames.Relation("public", "orders", "r", true, List.of("id", "total")),
              new SchemaNames.Relation("public", "owners", "r", true, List.of("name", "Town")),
              new SchemaNames.Relation("public", "orders_pkey", "i", true, List.of("id")),
              new SchemaNames.Relation("public", "overview", "v", true, List.of("n")),
              new SchemaNames.Relation("shop", "offers", "r", false, List.of("price"))),
          Map.of(
              SchemaNames.Kind.SCHEMA, List.of("public", "shop"),
              SchemaNames.Kind.ROLE, List.of("olga"),
              SchemaNames.Kind.SETTING, List.of("search_path")));

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      quoteCharacter = '`',
      textBlock =
          """
          sel^                                          # select
          select 1; DEL^                                # DELETE FROM
          select * from o^                              # orders,overview,owners
          select * from sh^                             # shop.
          select * from shop.^                          # offers
          select ^ from orders                          # id,total
          select o.^ from orders x join owners as o     # "Town",name
          select * from shop.offers where p^            # price
          select * from orders wher^                    # where
          update orders s^                              # set
          update orders set t^                          # total
          insert into owners (n^                        # name
          drop index o^                                 # orders_pkey
          drop view ^                                   # overview
          grant select on orders to ^                   # olga
          show se^                                      # search_path
          create table t (a timest^                     # timestamp,timestamptz
          \\dt o^                                       # orders,owners
          \\pas^                                        # \\password
          \\pset format j^                              # json,jsonl
          """)
  void offersWhatFits(String line, String expected) {
    Context context =
        new Context(
            new Host(Map.of()),
            new Variables(),
            Prompter.NOBODY,
            InputStream.nullInputStream(),
            TextEncoding.DEFAULT);
    int cursor = line.indexOf('^');
    String before = line.substring(0, cursor).replaceFirst("[\\w\\\\]*$", "");
    assertThat(
            new SqlCompleter(() -> NAMES, context, () -> "")
                .choices(
                    before, line.substring(before.length(), cursor), line.substring(cursor + 1)))
        .containsExactly(expected.split(","));
  }
}
